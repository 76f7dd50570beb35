package bench.scenario;

import module java.base;
import bench.base.UsageException;
import bench.base.shell.Arguments;
import bench.base.shell.Passwords;
import bench.base.text.Misspelling;
import bench.run.TestOption;
import bench.run.TestOptions;

/**
 * Parses the arguments that follow {@code maelstrom test} into the options of a test. It is the inverse of
 * {@link CommandWriter}. Arguments after {@code --} are for the nodes, and are ignored here.
 */
public final class CommandReader {

    /** Splits an option from a value in the same argument: at the "=" of {@code --rate=5}, or inside {@code -wecho}. */
    private static final Pattern NAME_VALUE_BOUNDARY = Pattern.compile("=|(?<=^-w)(?=.)");

    private CommandReader() {}

    /**
     * Returns the validated options that these arguments define.
     *
     * @throws UsageException if an argument is no {@link TestOption}, or a value is missing or invalid
     */
    public static TestOptions parse(List<String> arguments) {
        return parseUnchecked(arguments).validated();
    }

    /** Like {@link #parse}, but leaves it to the caller to validate the options, as after building their workload. */
    public static TestOptions parseUnchecked(List<String> arguments) {
        return read(Passwords.mask(arguments), CommandReader::refuseUnknown);
    }

    /** Returns the test options in a command, without validating them. Skips other arguments, such as {@code --bin}. */
    public static TestOptions optionsIn(List<String> command) {
        return read(command, _ -> {});
    }

    private static void refuseUnknown(String argument) {
        List<String> knownNames = TestOption.all().stream().flatMap(option -> option.names().stream()).toList();
        String suggestion = Misspelling.nearest(argument, knownNames).map("; did you mean %s?"::formatted).orElse("");
        throw new UsageException("Unknown option: '" + argument + "'" + suggestion);
    }

    /** @param onUnknown is called with each argument that is neither a test option nor the value of one */
    private static TestOptions read(List<String> arguments, Consumer<String> onUnknown) {
        Map<String, List<String>> valuesByFlag = new HashMap<>();
        Deque<String> remaining = new ArrayDeque<>(new Arguments(SeedText.expand(arguments)).options());
        while (!remaining.isEmpty()) {
            String argument = remaining.remove();
            String[] nameAndValue = NAME_VALUE_BOUNDARY.split(argument, 2);
            TestOption<?> option = TestOption.named(nameAndValue[0]).orElse(null);
            if (option == null) {
                onUnknown.accept(argument);
                continue;
            }

            String value;
            if (nameAndValue.length > 1) {
                value = nameAndValue[1];
            } else if (option.isSwitch()) {
                value = "true";
            } else {
                value = remaining.poll();
            }
            requireValue(option, value);
            valuesByFlag.computeIfAbsent(option.flag, _ -> new ArrayList<>()).add(value);
        }
        return TestOptions.parse(valuesByFlag);
    }

    /** Throws if an option has no value: if the arguments have ended (null), or the next one is another option. */
    private static void requireValue(TestOption<?> option, String value) {
        if (value == null || TestOption.named(value).isPresent()) {
            throw new UsageException(
                    "Missing required parameter for option '" + option.flag + "' (" + option.label + ")");
        }
    }
}
