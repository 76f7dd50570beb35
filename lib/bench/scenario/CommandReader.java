package bench.scenario;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.UsageException;
import bench.base.shell.Arguments;
import bench.base.shell.Passwords;
import bench.base.text.Misspelling;
import bench.run.TestOption;
import bench.run.TestOptions;

/** Reads the arguments that follow {@code maelstrom test}. It is the inverse of {@link CommandWriter}. */
public final class CommandReader {

    private CommandReader() {}

    /** The test that the arguments before {@code --} define. Refuses anything there that is no {@link TestOption}. */
    public static TestOptions parse(List<String> arguments) {
        return read(
                        Passwords.mask(arguments),
                        other -> {
                            List<String> names =
                                    TestOption.all().stream().flatMap(option -> option.names().stream()).toList();
                            throw new UsageException(
                                    "Unknown option: '"
                                            + other
                                            + "'"
                                            + Misspelling.nearest(other, names)
                                                    .map("; did you mean %s?"::formatted)
                                                    .orElse(""));
                        })
                .validated();
    }

    /** The options in a command that may have others too, such as {@code --bin}. They are not validated. */
    public static TestOptions optionsIn(List<String> command) {
        return read(command, _ -> {});
    }

    private static TestOptions read(List<String> arguments, Consumer<String> others) {
        Map<String, List<String>> texts = new HashMap<>();
        Deque<String> rest = new ArrayDeque<>(new Arguments(SeedText.expand(arguments)).options());
        while (!rest.isEmpty()) {
            String argument = rest.remove();
            String[] parts = argument.split("=|(?<=^-w)(?=.)", 2); // --rate=5, or -wecho
            TestOption<?> option = TestOption.named(parts[0]).orElse(null);
            if (option == null) {
                others.accept(argument);
                continue;
            }
            String text = parts.length > 1 ? parts[1] : option.isSwitch() ? "true" : rest.poll();
            require(
                    text != null && TestOption.named(text).isEmpty(),
                    "Missing required parameter for option '" + option.flag + "' (" + option.label + ")");
            texts.computeIfAbsent(option.flag, _ -> new ArrayList<>()).add(text);
        }
        return TestOptions.parse(texts);
    }
}
