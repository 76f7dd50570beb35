package bench.scenario;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.UsageException;
import bench.base.shell.Words;
import bench.base.text.Misspelling;
import bench.run.TestOptions;

/** Reads the arguments that follow {@code maelstrom test}. It is the inverse of {@link CommandWriter}. */
public final class CommandReader {

    private static final Map<String, TestOption> OPTIONS = Stream.of(TestOption.values())
            .flatMap(option -> option.names().stream().map(name -> Map.entry(name, option)))
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));

    private CommandReader() {
    }

    /** The test that these arguments define. */
    public static TestOptions parse(List<String> arguments) {
        return read(arguments).options();
    }

    /** Reads the options before {@code --}, and refuses anything there that is not a {@link TestOption}. */
    public static OptionValues read(List<String> arguments) {
        return read(arguments, other -> {
            throw new UsageException("Unknown option: '" + other + "'" + Misspelling.nearest(other, OPTIONS.keySet())
                    .map("; did you mean %s?"::formatted).orElse(""));
        });
    }

    /** @param others receives each argument before {@code --} that is not a {@link TestOption} or its value */
    public static OptionValues read(List<String> arguments, Consumer<String> others) {
        Map<TestOption, Object> values = new EnumMap<>(TestOption.class);
        Deque<String> rest = new ArrayDeque<>(new Words(arguments).options());
        while (!rest.isEmpty()) {
            String argument = rest.remove();
            String[] parts = argument.split("=|(?<=^-w)(?=.)", 2); // --rate=5, or -wecho
            TestOption option = OPTIONS.get(parts[0]);
            if (option == null) {
                others.accept(argument);
                continue;
            }
            String text = parts.length > 1 ? parts[1] : option.type() == Boolean.class ? "true" : rest.poll();
            require(text != null && !OPTIONS.containsKey(text),
                    "Missing required parameter for option '" + option.flag() + "' (" + option.label() + ")");
            values.merge(option, convert(option, text), (earlier, later) -> earlier instanceof List<?> list
                    ? Stream.concat(list.stream(), Stream.of(text)).toList() : later);
        }
        return new OptionValues(values);
    }

    private static Object convert(TestOption option, String text) {
        Class<?> type = option.type();
        try {
            if (type == Integer.class) {
                return Integer.valueOf(text);
            } else if (type == Long.class) {
                return Long.valueOf(text);
            } else if (type == Double.class) {
                return Double.valueOf(text);
            } else if (type == Boolean.class) {
                require(text.matches("(?i)true|false"), option.flag() + " takes no value");
                return Boolean.valueOf(text);
            }
            return type == List.class ? List.of(text) : text;
        } catch (NumberFormatException e) {
            throw new UsageException("Invalid value for option '%s': '%s' %s".formatted(option.flag(), text,
                    text.matches(".*[0-9](m?s|m|min|/s)") ? "has a unit: type the number alone"
                            : type == Double.class ? "is not a number" : "is not a whole number, or is too large"));
        }
    }
}
