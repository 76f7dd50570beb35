package bench.cli.options;

import module java.base;
import bench.base.Context;
import bench.base.io.PastedLines;
import bench.base.os.UserShell;
import bench.base.shell.Arguments;
import bench.base.shell.Passwords;
import bench.history.FaultType;
import bench.program.BinParser;
import bench.program.ShellWords;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Finds arguments that are in the wrong place: stray ones, and options inside the quotes of {@code --bin}. A stray
 * argument stands before {@code --}, and belongs to no option. Upstream Maelstrom passes such arguments to the nodes,
 * so only those that are clearly mistakes are refused.
 */
public record ArgumentChecker(CommandSpec spec, Context context) {

    private static final Pattern NODE_NAME = Pattern.compile("(\\D+)\\d+");
    private static final Pattern NUMBER = Pattern.compile("[0-9.]+");
    private static final Set<String> UNITS = Set.of("ms", "s", "sec", "seconds", "min", "minutes", "%");

    public static boolean takesValue(CommandSpec spec, String option) {
        return spec.optionsMap().containsKey(option) && spec.optionsMap().get(option).arity().max() > 0;
    }

    /** Why the command is refused. Empty if the stray arguments can be meant for the nodes. */
    public Optional<String> refusal(String bin, List<String> stray, Arguments typed) {
        if (stray.isEmpty()) {
            return Optional.empty();
        }
        String first = stray.getFirst();
        return PastedLines.findMisreadArgument(Stream.concat(Stream.of(bin), stray.stream()).toList())
                .or(() -> optionWithoutDashes(stray))
                .or(() -> scenarioWithoutOption(first))
                .or(() -> unquotedPartOfProgram(bin, first))
                .or(() -> restOfValue(typed.before(first), first));
    }

    /** As in {@code rate=7} or {@code rate 7}. */
    private Optional<String> optionWithoutDashes(List<String> stray) {
        String first = stray.getFirst();
        List<String> pair = first.contains("=") ? List.of(first.split("=", 2)) : stray;
        if (pair.size() < 2 || !takesValue(spec, "--" + pair.get(0))) {
            return Optional.empty();
        }
        return Optional.of("'%s' is not an option; did you mean --%s %s? (Arguments of a node come last, after --)"
                .formatted(first, pair.get(0), pair.get(1)));
    }

    private static Optional<String> scenarioWithoutOption(String argument) {
        if (!argument.endsWith(".scenario")) {
            return Optional.empty();
        }
        return Optional.of("A scenario needs --scenario in front of it: --scenario " + argument);
    }

    /** As in {@code --bin python3 node.py} or {@code --bin my node.java}. */
    private Optional<String> unquotedPartOfProgram(String bin, String argument) {
        String whole = bin + " " + argument;
        if (!Files.isRegularFile(context.resolve(argument)) && !Files.isRegularFile(context.resolve(whole))) {
            return Optional.empty();
        }
        return Optional.of("Quote everything that belongs to --bin: --bin " + UserShell.CURRENT.quote(whole));
    }

    /** As in {@code --nodes n0 n1}, {@code --latency 100 ms} or {@code --stress true}. */
    private static Optional<String> restOfValue(String previous, String argument) {
        String prefix = "'" + argument + "' is not an option: ";
        if (areItemsOfList(previous, argument)) {
            return Optional.of(prefix + "a list has commas and no spaces, as in --nodes n0,n1,n2");
        } else if (NUMBER.matcher(previous).matches() && UNITS.contains(argument)) {
            return Optional.of(prefix + "type the number without a unit");
        } else if (previous.startsWith("-") && Set.of("true", "false").contains(argument)) {
            return Optional.of(prefix + previous + " takes no value");
        }
        return Optional.empty();
    }

    private static boolean areItemsOfList(String first, String second) {
        Matcher firstNode = NODE_NAME.matcher(first);
        Matcher secondNode = NODE_NAME.matcher(second);
        boolean areNodes = firstNode.matches() && secondNode.matches()
                && firstNode.group(1).equals(secondNode.group(1));
        boolean areFaults = FaultType.NAMES.containsAll(List.of(first, second));
        return first.endsWith(",") || second.startsWith(",") || areNodes || areFaults;
    }

    /**
     * Returns a note if the quotes of {@code --bin} seem to close too late, so that they enclose an option of the test.
     * An example is {@code --bin 'node.java --rate 5'}.
     */
    public Optional<String> noteOnQuotedOption(String bin, Arguments typed) {
        if (!BinParser.isCommand(bin, context)) {
            return Optional.empty();
        }
        List<String> nodeCommand = new Arguments(ShellWords.split(bin)).options();
        return nodeCommand.stream()
                .skip(1) // the program
                .filter(argument -> isMeantForTest(argument, typed))
                .findFirst()
                .map(option -> adviceToCloseQuote(nodeCommand, option));
    }

    /** Whether an argument inside the quotes of {@code --bin} looks like an option for the test, and not the node. */
    private boolean isMeantForTest(String argument, Arguments typed) {
        String name = argument.replaceFirst("=.*", "");
        boolean isOptionOfTest = takesValue(spec, name);
        boolean mayBelongToCargo = name.equals("--bin"); // as in --bin 'cargo run --bin node'
        boolean isAlsoGivenToTest = typed.options().contains(argument); // then the quoted one is meant for the nodes
        return isOptionOfTest && !mayBelongToCargo && !isAlsoGivenToTest;
    }

    private static String adviceToCloseQuote(List<String> nodeCommand, String option) {
        int optionIndex = nodeCommand.indexOf(option);
        String program = ShellWords.join(nodeCommand.subList(0, optionIndex));
        String quotedProgram = ShellWords.join(List.of(program));
        String testOptions = ShellWords.join(Passwords.mask(nodeCommand.subList(optionIndex, nodeCommand.size())));

        String problem = option + " is inside the quotes of --bin, so the nodes get it, and not the test.";
        String remedy = "If it is for the test, close the quote before it: --bin " + quotedProgram + " " + testOptions;
        return problem + " " + remedy;
    }
}
