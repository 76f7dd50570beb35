package bench.cli.options;

import module java.base;
import bench.base.os.Capability;
import bench.base.os.UserShell;
import bench.base.text.Misspelling;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Turns picocli's errors into messages that say what is wrong with a command line, and what was probably meant. */
public final class ParseErrors {

    /** What to type in place of upstream Maelstrom's {@code demo}, which runs all its example nodes. */
    private static final String INSTEAD_OF_DEMO =
            Capability.SCORECARD.isAvailable()
                    ? "maelstrom scorecard runs all challenges, and maelstrom test one of them"
                    : "maelstrom challenge lists all challenges, and runs one of them";

    /** Commands that only upstream Maelstrom has, with what to type here instead. */
    private static final Map<String, String> UPSTREAM_COMMANDS =
            Map.of("doc", "maelstrom docs shows upstream Maelstrom's documentation", "demo", INSTEAD_OF_DEMO);

    /** Matches arguments that lack their command, such as {@code -w echo ...} or {@code echo.java ...}. */
    private static final Pattern WITHOUT_COMMAND = Pattern.compile("(-w|--workload|--bin|\\S+\\.\\w+)\\b.*");

    private static final String LIST_OPTION = "--(?:nemesis|nodes|consistency-models|require|without)";
    private static final String ITEM = "\\w[\\w-]*";
    private static final String SEVERAL_ITEMS = ITEM + "(?: " + ITEM + ")+";
    private static final String BEFORE_OPTION_OR_END = "(?= -|$)";

    /** Finds a list with spaces in place of commas, such as {@code --nemesis partition kill}. */
    private static final Pattern LIST_WITH_SPACES =
            Pattern.compile("(?<option>" + LIST_OPTION + ") (?<items>" + SEVERAL_ITEMS + ")" + BEFORE_OPTION_OR_END);

    private ParseErrors() {}

    /**
     * Returns the message for a command line that picocli has refused.
     *
     * @param arguments the arguments after {@code maelstrom}
     */
    public static String explain(ParameterException error, String... arguments) {
        if (WITHOUT_COMMAND.matcher(String.join(" ", arguments)).matches()) {
            return "The command comes first, as in: maelstrom test -w echo --bin echo.java";
        }
        if (!(error instanceof UnmatchedArgumentException unmatched)) {
            return plainMessage(error);
        }

        CommandLine command = error.getCommandLine();
        String unknown = unmatched.getUnmatched().getFirst();
        if (isRoot(command) && !unknown.startsWith("-")) {
            return explainUnknownCommand(unknown, command);
        }
        return explainUnknownOption(unknown, error, List.of(arguments));
    }

    /**
     * Returns advice if PowerShell seems to have replaced the commas of a list with spaces. PowerShell does that when
     * the bench was installed with {@code jbang app install}.
     */
    public static Optional<String> lostCommas(String... arguments) {
        if (UserShell.CURRENT != UserShell.POWERSHELL) {
            return Optional.empty();
        }
        Matcher list = LIST_WITH_SPACES.matcher(String.join(" ", arguments));
        if (!list.find()) {
            return Optional.empty();
        }
        String corrected = list.group("option") + " '" + list.group("items").replace(' ', ',') + "'";
        return Optional.of("PowerShell may remove the commas of a list, unless it is in quotes: " + corrected);
    }

    private static String explainUnknownCommand(String unknown, CommandLine root) {
        if (UPSTREAM_COMMANDS.containsKey(unknown)) {
            return "maelstrom " + unknown + ": " + UPSTREAM_COMMANDS.get(unknown);
        }
        Optional<String> nearest = Misspelling.nearest(unknown, root.getSubcommands().keySet());
        String advice = nearest.isPresent() ? "did you mean " + nearest.get() + "?" : listOfCommands(root);
        return "There is no command " + unknown + "; " + advice;
    }

    /**
     * Returns the message for an unknown option. Such an option is usually either misspelt, or part of a node's command
     * that lacks its quotes.
     */
    private static String explainUnknownOption(String unknown, ParameterException error, List<String> arguments) {
        Set<String> knownOptions = error.getCommandLine().getCommandSpec().optionsMap().keySet();
        Optional<String> nodeCommand = unquotedNodeCommand(unknown, arguments, knownOptions);
        Optional<String> nearest = nearestOption(unknown, arguments, knownOptions);

        // Any short option of a node's command, such as -cp, resembles one of the bench's short options. So within such
        // a command, only the resemblance to a long option counts.
        Optional<String> meant = nodeCommand.isPresent() ? nearest.filter(option -> option.startsWith("--")) : nearest;
        if (meant.isPresent()) {
            return error.getMessage() + "; did you mean " + meant.get() + "?";
        }
        if (nodeCommand.isPresent()) {
            String quoted = UserShell.CURRENT.quote(nodeCommand.get());
            return plainMessage(error) + "; if it belongs to --bin, quote all of it: --bin " + quoted;
        }
        return plainMessage(error);
    }

    /** Returns the known option that the unknown option resembles, if there is one. */
    private static Optional<String> nearestOption(String unknown, List<String> arguments, Set<String> knownOptions) {
        boolean lacksBin = knownOptions.contains("--bin") && !arguments.contains("--bin");
        if (lacksBin && unknown.startsWith("-bin")) {
            return Optional.of("--bin");
        }
        return Misspelling.nearest(withoutValue(unknown), knownOptions);
    }

    /**
     * Returns the arguments between {@code --bin} and the next known option, if the unknown option is among them. For
     * {@code --bin java -cp out Main --rate 5} and the unknown {@code -cp}, that is {@code java -cp out Main}.
     */
    private static Optional<String> unquotedNodeCommand(
            String unknown, List<String> arguments, Set<String> knownOptions) {
        if (!arguments.contains("--bin")) {
            return Optional.empty();
        }
        List<String> afterBin = arguments.subList(arguments.indexOf("--bin") + 1, arguments.size());
        List<String> nodeCommand =
                afterBin.stream().takeWhile(argument -> !knownOptions.contains(withoutValue(argument))).toList();
        boolean followsProgram = nodeCommand.indexOf(unknown) > 0;
        return followsProgram ? Optional.of(String.join(" ", nodeCommand)) : Optional.empty();
    }

    /** Returns {@code --rate} for {@code --rate=5}. */
    private static String withoutValue(String option) {
        return option.replaceFirst("=.*", "");
    }

    /** Returns picocli's own message, without a guess at what was meant. */
    private static String plainMessage(ParameterException error) {
        CommandLine command = error.getCommandLine();
        if (isRoot(command)) {
            return error.getMessage() + "; " + listOfCommands(command);
        }
        return withoutJavaTerms(error.getMessage());
    }

    /** Whether this is {@code maelstrom} itself, and neither a subcommand nor the options in a file. */
    private static boolean isRoot(CommandLine command) {
        return command.getParent() == null && !command.getSubcommands().isEmpty();
    }

    private static String listOfCommands(CommandLine root) {
        String names = String.join(", ", root.getSubcommands().keySet());
        return "the commands are " + names + " (maelstrom help explains them)";
    }

    /**
     * Rewords picocli's messages about indexes, ints and doubles, which mean nothing to somebody who writes Python. For
     * example, {@code '5s' is not an int} becomes {@code '5s' has a unit: type the number alone}.
     */
    private static String withoutJavaTerms(String message) {
        return message.replaceFirst("^Unmatched arguments? \\w+ index \\d+", "Not understood")
                .replaceFirst("([0-9](m?s|m|min|/s)') is not an? \\w+$", "$1 has a unit: type the number alone")
                .replaceFirst("is not an? (int|long)$", "is not a whole number, or is too large")
                .replaceFirst("is not a double$", "is not a number");
    }
}
