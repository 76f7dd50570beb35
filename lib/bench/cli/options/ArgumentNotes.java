package bench.cli.options;

import module java.base;
import bench.base.shell.Arguments;
import bench.base.shell.Passwords;
import bench.program.BinParser;
import bench.program.ShellWords;

/**
 * Writes notes on arguments that are legal, but are probably not what the user meant. The test runs anyway. Arguments
 * that are clearly wrong are refused by {@link Validation} instead.
 */
public record ArgumentNotes(Validation validation) {

    /**
     * Returns the lines to print before the test, or "" if there is nothing to note.
     *
     * @param bin         the value of {@code --bin}
     * @param noteOnNodes a note on {@code --nodes} to include, if there is one
     * @param stray       the arguments before {@code --} that belong to no option
     * @param typed       all arguments of the test
     */
    public String formatNotes(String bin, Optional<String> noteOnNodes, List<String> stray, Arguments typed) {
        List<String> notes = new ArrayList<>();
        onQuotedOption(bin, withoutOptionsOfLevel(typed)).ifPresent(notes::add);
        noteOnNodes.ifPresent(notes::add);
        if (!stray.isEmpty()) {
            notes.add("these arguments are passed to the nodes: " + ShellWords.join(stray));
        }
        return notes.stream().map("Note: %s%n"::formatted).collect(Collectors.joining());
    }

    /** Returns only what the user has typed. {@code challenge} adds the options of its level to the arguments. */
    private Arguments withoutOptionsOfLevel(Arguments typed) {
        if (!validation.spec().name().equals("challenge")) {
            return typed;
        }
        return new Arguments(validation.spec().root().commandLine().getParseResult().originalArgs());
    }

    /**
     * Returns a note if the quotes of {@code --bin} seem to close too late, so that they enclose an option of the test.
     * An example is {@code --bin 'node.java --rate 5'}.
     */
    public Optional<String> onQuotedOption(String bin, Arguments typed) {
        if (!BinParser.isCommand(bin, validation.context())) {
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
        boolean isOptionOfTest = validation.takesValue(name);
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
