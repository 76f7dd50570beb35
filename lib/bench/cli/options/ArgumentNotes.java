package bench.cli.options;

import module java.base;
import bench.base.shell.Arguments;
import bench.base.shell.Passwords;
import bench.program.BinParser;
import bench.program.ShellWords;

/** Notes on arguments that {@link Validation} accepts, but that are probably not meant so. The test runs anyway. */
public record ArgumentNotes(Validation validation) {

    /**
     * The lines to print before the test.
     *
     * @param onNodes a note on {@code --nodes}, if there is one
     */
    public String lines(String bin, Optional<String> onNodes, List<String> stray, Arguments typed) {
        List<String> notes = new ArrayList<>();
        onQuotedOption(bin, withoutOptionsOfLevel(typed)).ifPresent(notes::add);
        onNodes.ifPresent(notes::add);
        if (!stray.isEmpty()) {
            notes.add("these arguments are passed to the nodes: " + ShellWords.join(stray));
        }
        return notes.stream().map("Note: %s%n"::formatted).collect(Collectors.joining());
    }

    /** {@code challenge} has added the options of its level to what the user has typed. */
    private Arguments withoutOptionsOfLevel(Arguments typed) {
        if (!validation.spec().name().equals("challenge")) {
            return typed;
        }
        return new Arguments(validation.spec().root().commandLine().getParseResult().originalArgs());
    }

    /** Present if the quote of {@code --bin} seems to close too late, as in {@code --bin 'node.java --rate 5'}. */
    public Optional<String> onQuotedOption(String bin, Arguments typed) {
        if (!BinParser.isCommand(bin, validation.context())) {
            return Optional.empty();
        }
        List<String> command = new Arguments(ShellWords.split(bin)).options();
        return command.stream()
                .skip(1)
                .filter(argument -> isMeantForTest(argument, typed))
                .findFirst()
                .map(option -> adviceToCloseQuote(command, option));
    }

    /** Cargo has a {@code --bin} of its own. An option that the test has got as well is meant for the nodes. */
    private boolean isMeantForTest(String argument, Arguments typed) {
        String name = argument.replaceFirst("=.*", "");
        return validation.takesValue(name) && !name.equals("--bin") && !typed.options().contains(argument);
    }

    private static String adviceToCloseQuote(List<String> command, String option) {
        int at = command.indexOf(option);
        String program = ShellWords.join(command.subList(0, at));
        String options = ShellWords.join(Passwords.mask(command.subList(at, command.size())));
        return option
                + " is inside the quotes of --bin, so the nodes get it, and not the test. If it is for the test, "
                + "close the quote before it: --bin "
                + ShellWords.join(List.of(program))
                + " "
                + options;
    }
}
