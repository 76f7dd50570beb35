package bench.cli.options;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.base.io.LenientText;
import bench.base.os.Capability;
import bench.base.os.UserShell;
import bench.base.shell.Arguments;
import bench.base.shell.Passwords;
import bench.base.text.Misspelling;
import bench.history.FaultType;
import bench.program.BinParser;
import bench.program.ShellWords;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Says what is wrong with the words of a command line, and what was probably meant. */
public record Validation(CommandSpec spec, Context context) {

    /** Commands that only the real Maelstrom has, with what to type here instead. */
    private static final Map<String, String> ELSEWHERE = Map.of(
            "doc", "maelstrom docs shows upstream Maelstrom's documentation",
            "demo", Capability.SCORECARD.isAvailable()
                    ? "maelstrom scorecard runs all challenges, and maelstrom test one of them"
                    : "maelstrom challenge lists all challenges, and runs one of them");

    /** An option that takes a list, and items with spaces between them. */
    private static final Pattern LIST_WITH_SPACES = Pattern.compile(
            "(--(?:nemesis|nodes|consistency-models|require|without)) (\\w[\\w-]*(?: \\w[\\w-]*)+)(?= -|$)");

    /** Advice for a list whose commas PowerShell has removed. It does so after {@code jbang app install}. */
    public static Optional<String> lostCommas(String... words) {
        Matcher list = LIST_WITH_SPACES.matcher(String.join(" ", words));
        if (UserShell.CURRENT != UserShell.POWERSHELL || !list.find()) {
            return Optional.empty();
        }
        return Optional.of("PowerShell may remove the commas of a list, unless it is in quotes: %s '%s'"
                .formatted(list.group(1), list.group(2).replace(' ', ',')));
    }

    /**
     * What is said if {@code --bin} has options of the test in it, because its quote closes too late. An option that
     * was typed for the test as well is meant for the nodes.
     */
    public Optional<String> quotedOptions(String bin, Arguments typed) {
        List<String> words = BinParser.isCommand(bin, context) ? new Arguments(ShellWords.split(bin)).options()
                : List.of();
        return words.stream().skip(1).filter(word -> takesValue(word.replaceFirst("=.*", ""))
                && !word.startsWith("--bin") // cargo run --bin kv
                && !typed.options().contains(word)).findFirst().map(option -> {
                    int at = words.indexOf(option);
                    String program = ShellWords.join(List.of(ShellWords.join(words.subList(0, at))));
                    return "%s is inside the quotes of --bin, so the nodes get it, and not the test. If it is for the "
                            .formatted(option) + "test, close the quote before it: --bin " + program + " "
                            + ShellWords.join(Passwords.mask(words.subList(at, words.size())));
                });
    }

    public boolean takesValue(String option) {
        return spec.optionsMap().containsKey(option) && spec.optionsMap().get(option).arity().max() > 0;
    }

    /** Refuses words that are in the wrong place, and returns notes on others that are hardly meant so. */
    public String notes(String bin, Optional<String> onNodes, List<String> stray, Arguments typed) {
        UsageException.refuse(misplaced(bin, stray, typed));
        Optional<String> onArguments = stray.isEmpty() ? Optional.empty()
                : Optional.of("these arguments are passed to the nodes: " + ShellWords.join(stray));
        Arguments own = !spec.name().equals("challenge") ? typed // but without the options of the level
                : new Arguments(spec.root().commandLine().getParseResult().originalArgs());
        return Stream.of(quotedOptions(bin, own), onNodes, onArguments).flatMap(Optional::stream)
                .map("Note: %s%n"::formatted).collect(Collectors.joining());
    }

    /** What is wrong with words before {@code --} that are no options; empty if they can be arguments of the nodes. */
    public Optional<String> misplaced(String bin, List<String> stray, Arguments typed) {
        if (stray.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> mistyped = LenientText.mistyped(Stream.concat(Stream.of(bin), stray.stream()).toList());
        if (mistyped.isPresent()) {
            return mistyped;
        }
        String word = stray.getFirst();
        String[] parts = (word + (word.contains("=") || stray.size() == 1 ? "" : "=" + stray.get(1))).split("=", 2);
        if (parts.length > 1 && takesValue("--" + parts[0])) {
            return Optional.of("'%s' is not an option; did you mean --%s %s? (Arguments of a node come last, after --)"
                    .formatted(word, parts[0], parts[1]));
        } else if (word.endsWith(".scenario")) {
            return Optional.of("A scenario needs --scenario in front of it: --scenario " + word);
        } else if (Files.isRegularFile(context.resolve(word)) || Files.isRegularFile(context.resolve(bin + " "
                + word))) {
            return Optional.of("Quote everything that belongs to --bin: --bin "
                    + UserShell.CURRENT.quote(bin + " " + word));
        }
        return goingOn(typed.before(word), word).map(why -> "'" + word + "' is not an option: " + why);
    }

    /** Why the value of an option goes on in the next word; empty if it does not. */
    private static Optional<String> goingOn(String value, String word) {
        boolean isNode = value.matches("\\D+\\d+") && word.matches("\\Q" + value.replaceAll("\\d", "") + "\\E\\d+");
        boolean isFault = FaultType.NAMES.containsAll(List.of(value, word));
        if (value.endsWith(",") || word.startsWith(",") || isNode || isFault) {
            return Optional.of("a list has commas and no spaces, as in --nodes n0,n1,n2");
        } else if (value.matches("[0-9.]+") && word.matches("m?s|sec|seconds|min|minutes|%")) {
            return Optional.of("type the number without a unit");
        }
        return value.startsWith("-") && word.matches("true|false") ? Optional.of(value + " takes no value")
                : Optional.empty();
    }

    /** Explains an error to the person who typed this command line. */
    public static String explain(ParameterException error, String... words) {
        if (String.join(" ", words).matches("(-w|--workload|--bin|\\S+\\.\\w+)\\b.*")) {
            return "The command comes first, as in: maelstrom test -w echo --bin echo.java";
        }
        return switch (error) {
            case UnmatchedArgumentException unmatched -> unmatched(unmatched, List.of(words));
            default -> message(error);
        };
    }

    private static String unmatched(UnmatchedArgumentException error, List<String> words) {
        CommandLine command = error.getCommandLine();
        boolean top = command.getParent() == null;
        String word = error.getUnmatched().getFirst();
        if (top && ELSEWHERE.containsKey(word)) {
            return "maelstrom " + word + ": " + ELSEWHERE.get(word);
        }
        if (top && !word.startsWith("-")) {
            Collection<String> commands = command.getSubcommands().keySet();
            return "There is no command " + word + "; " + Misspelling.nearest(word, commands)
                    .map(nearest -> "did you mean " + nearest + "?").orElse(all(commands));
        }
        Set<String> options = command.getCommandSpec().optionsMap().keySet();
        Optional<String> program = program(words, word, options);
        boolean isBin = word.startsWith("-bin") && options.contains("--bin") && !words.contains("--bin");
        return (isBin ? Optional.of("--bin") : Misspelling.nearest(word.replaceFirst("=.*", ""), options))
                .filter(nearest -> program.isEmpty() || nearest.startsWith("--"))
                .map(nearest -> error.getMessage() + "; did you mean " + nearest + "?")
                .orElseGet(() -> message(error) + program.map(whole -> "; if it belongs to --bin, quote all of it: "
                        + "--bin " + UserShell.CURRENT.quote(whole)).orElse(""));
    }

    /** The words from {@code --bin} to the next option, if an unknown one is among them: {@code java -cp out Main}. */
    private static Optional<String> program(List<String> words, String unknown, Set<String> options) {
        List<String> program = words.subList(words.indexOf("--bin") + 1, words.size()).stream()
                .takeWhile(word -> !options.contains(word.replaceFirst("=.*", ""))).toList();
        if (!words.contains("--bin") || program.indexOf(unknown) <= 0) {
            return Optional.empty();
        }
        return Optional.of(String.join(" ", program));
    }

    private static String message(ParameterException error) {
        CommandLine command = error.getCommandLine();
        return command.getParent() != null ? withoutJavasTypes(error.getMessage())
                : error.getMessage() + "; " + all(command.getSubcommands().keySet());
    }

    private static String all(Collection<String> commands) {
        return "the commands are " + String.join(", ", commands) + " (maelstrom help explains them)";
    }

    private static String withoutJavasTypes(String message) {
        return message.replaceFirst("^Unmatched arguments? \\w+ index \\d+", "Not understood")
                .replaceFirst("([0-9](m?s|m|min|/s)') is not an? \\w+$", "$1 has a unit: type the number alone")
                .replaceFirst("is not an? (int|long)$", "is not a whole number, or is too large")
                .replaceFirst("is not a double$", "is not a number");
    }
}
