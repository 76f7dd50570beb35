package bench.cli.options;

import module java.base;
import bench.base.os.Capability;
import bench.base.os.UserShell;
import bench.base.text.Misspelling;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Explains why picocli has refused a command line, and what was probably meant. */
public final class ParseErrors {

    /** Commands that only upstream Maelstrom has, with what to type here instead. */
    private static final Map<String, String> UPSTREAM_COMMANDS =
            Map.of(
                    "doc",
                    "maelstrom docs shows upstream Maelstrom's documentation",
                    "demo",
                    Capability.SCORECARD.isAvailable()
                            ? "maelstrom scorecard runs all challenges, and maelstrom test one of them"
                            : "maelstrom challenge lists all challenges, and runs one of them");

    /** A command line that begins with an option of {@code test}, or with a file. */
    private static final Pattern WITHOUT_COMMAND = Pattern.compile("(-w|--workload|--bin|\\S+\\.\\w+)\\b.*");

    /** An option that takes a list, and items with spaces between them. */
    private static final Pattern LIST_WITH_SPACES =
            Pattern.compile(
                    "(--(?:nemesis|nodes|consistency-models|require|without)) (\\w[\\w-]*(?: \\w[\\w-]*)+)(?= -|$)");

    private ParseErrors() {}

    public static String explain(ParameterException error, String... arguments) {
        if (WITHOUT_COMMAND.matcher(String.join(" ", arguments)).matches()) {
            return "The command comes first, as in: maelstrom test -w echo --bin echo.java";
        }
        if (!(error instanceof UnmatchedArgumentException unmatched)) {
            return message(error);
        }
        CommandLine command = error.getCommandLine();
        String unknown = unmatched.getUnmatched().getFirst();
        boolean isCommand = command.getParent() == null && !unknown.startsWith("-");
        return isCommand ? unknownCommand(unknown, command) : unknownOption(unknown, error, List.of(arguments));
    }

    /** Advice for a list whose commas PowerShell has removed. It does so after {@code jbang app install}. */
    public static Optional<String> lostCommas(String... arguments) {
        Matcher list = LIST_WITH_SPACES.matcher(String.join(" ", arguments));
        if (UserShell.CURRENT != UserShell.POWERSHELL || !list.find()) {
            return Optional.empty();
        }
        return Optional.of(
                "PowerShell may remove the commas of a list, unless it is in quotes: %s '%s'"
                        .formatted(list.group(1), list.group(2).replace(' ', ',')));
    }

    private static String unknownCommand(String unknown, CommandLine root) {
        if (UPSTREAM_COMMANDS.containsKey(unknown)) {
            return "maelstrom " + unknown + ": " + UPSTREAM_COMMANDS.get(unknown);
        }
        return "There is no command "
                + unknown
                + "; "
                + Misspelling.nearest(unknown, root.getSubcommands().keySet())
                        .map(nearest -> "did you mean " + nearest + "?")
                        .orElse(commandsOf(root));
    }

    private static String unknownOption(String unknown, ParameterException error, List<String> arguments) {
        Set<String> options = error.getCommandLine().getCommandSpec().optionsMap().keySet();
        Optional<String> program = unquotedProgram(arguments, unknown, options);
        boolean isBin = unknown.startsWith("-bin") && options.contains("--bin") && !arguments.contains("--bin");
        Optional<String> nearest = isBin ? Optional.of("--bin") : Misspelling.nearest(nameOf(unknown), options);
        // Any short option of a program, such as -cp, resembles one of ours.
        if (nearest.isPresent() && (program.isEmpty() || nearest.get().startsWith("--"))) {
            return error.getMessage() + "; did you mean " + nearest.get() + "?";
        } else if (program.isPresent()) {
            return message(error)
                    + "; if it belongs to --bin, quote all of it: --bin "
                    + UserShell.CURRENT.quote(program.get());
        }
        return message(error);
    }

    /** All from {@code --bin} to the next known option, if the unknown one is in it: {@code java -cp out Main}. */
    private static Optional<String> unquotedProgram(List<String> arguments, String unknown, Set<String> options) {
        if (!arguments.contains("--bin")) {
            return Optional.empty();
        }
        List<String> program =
                arguments.stream()
                        .skip(arguments.indexOf("--bin") + 1)
                        .takeWhile(argument -> !options.contains(nameOf(argument)))
                        .toList();
        return program.indexOf(unknown) > 0 ? Optional.of(String.join(" ", program)) : Optional.empty();
    }

    private static String nameOf(String option) {
        return option.replaceFirst("=.*", "");
    }

    private static String message(ParameterException error) {
        CommandLine command = error.getCommandLine();
        if (command.getParent() == null) {
            return error.getMessage() + "; " + commandsOf(command);
        }
        return withoutJavaTypes(error.getMessage());
    }

    private static String commandsOf(CommandLine root) {
        return "the commands are "
                + String.join(", ", root.getSubcommands().keySet())
                + " (maelstrom help explains them)";
    }

    /** Picocli speaks of indexes, ints and doubles, which mean nothing to somebody who writes Python. */
    private static String withoutJavaTypes(String message) {
        return message.replaceFirst("^Unmatched arguments? \\w+ index \\d+", "Not understood")
                .replaceFirst("([0-9](m?s|m|min|/s)') is not an? \\w+$", "$1 has a unit: type the number alone")
                .replaceFirst("is not an? (int|long)$", "is not a whole number, or is too large")
                .replaceFirst("is not a double$", "is not a number");
    }
}
