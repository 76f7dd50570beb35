package bench.scenario;

import module java.base;
import bench.base.shell.Arguments;
import bench.run.SimVersion;
import bench.run.TestOption;
import bench.run.TestOptions;

/**
 * Turns the options of a test into its command line, such as {@code test -w echo --node-count 3 …}. Most options are
 * left out if they have their default values. It is the inverse of {@link CommandReader}.
 */
public final class CommandWriter {

    // The names of remembered failures are hashes of commands, so the order in these lists must not change.

    /** The options that control random operations and faults. A scenario lists its own, and so has none of these. */
    private static final List<TestOption<?>> GENERATOR_OPTIONS =
            List.of(
                    TestOption.TIME_LIMIT,
                    TestOption.RATE,
                    TestOption.MAX_TXN_LENGTH,
                    TestOption.MAX_WRITES_PER_KEY,
                    TestOption.NEMESIS,
                    TestOption.NEMESIS_INTERVAL,
                    TestOption.KEY_COUNT,
                    TestOption.WRITES,
                    TestOption.HOT_NODE,
                    TestOption.AIM,
                    TestOption.ROUNDS);

    /** The options that apply to every run, including a scenario. */
    private static final List<TestOption<?>> COMMON_OPTIONS =
            List.of(
                    TestOption.STRESS,
                    TestOption.BULK_INPUT,
                    TestOption.STALL_AT,
                    TestOption.WITHOUT,
                    TestOption.CONCURRENCY,
                    TestOption.LATENCY,
                    TestOption.LATENCY_DIST,
                    TestOption.TOPOLOGY,
                    TestOption.CONSISTENCY_MODELS,
                    TestOption.AVAILABILITY,
                    TestOption.MAX_MSGS_PER_OP,
                    TestOption.MAX_MEDIAN,
                    TestOption.MAX_LATENCY,
                    TestOption.CHAOS,
                    TestOption.QUIET_RUN,
                    TestOption.REQUIRE,
                    TestOption.INVARIANTS,
                    TestOption.ADDED_CLIENTS,
                    TestOption.SERVICE_LATENCY,
                    TestOption.ALLOW_SLOW,
                    TestOption.ALLOW_STARVATION,
                    TestOption.POWER_LOSS,
                    TestOption.SIM_VERSION,
                    TestOption.SEED);

    private CommandWriter() {}

    /**
     * Returns the arguments that follow {@code maelstrom}. A seed is labelled with this simulator's number.
     *
     * @param extraOptions further options to append, such as {@code --bin}
     * @param nodeArgs     the arguments of the nodes, which follow {@code --}
     */
    public static List<String> write(TestOptions options, List<String> extraOptions, List<String> nodeArgs) {
        TestOptions written =
                options.has(TestOption.SEED)
                        ? options.with(TestOption.SIM_VERSION, SimVersion.CURRENT)
                        : options.reset(TestOption.SIM_VERSION);
        return new Arguments(toArguments(written)).with(extraOptions).withArgs(nodeArgs).all();
    }

    /**
     * Returns the command of a test's {@link TestOptions#identity} once for each order of the names after
     * {@code --without}, beginning with the sorted order.
     *
     * <p>A remembered failure is stored under a hash of this command. An earlier release may have written the names in
     * any order, so finding its failures means trying each one.
     */
    public static Stream<List<String>> equivalentCommands(TestOptions options, List<String> nodeArgs) {
        List<String> excludedNames = options.without().stream().sorted().toList();
        return permutations(excludedNames)
                .map(names -> withValue(toArguments(options.identity()), TestOption.WITHOUT, names))
                .map(command -> new Arguments(command).withArgs(nodeArgs).all());
    }

    /** Returns the names in every order, joined by commas: for a and b, first "a,b" and then "b,a". */
    private static Stream<String> permutations(List<String> names) {
        if (names.size() < 2) {
            return Stream.of(String.join(",", names));
        }
        return names.stream().flatMap(first -> permutationsStartingWith(first, names));
    }

    private static Stream<String> permutationsStartingWith(String first, List<String> names) {
        List<String> others = names.stream().filter(name -> !name.equals(first)).toList();
        return permutations(others).map(rest -> first + "," + rest);
    }

    /**
     * Returns the arguments for upstream Maelstrom. It splits the names of consistency models at spaces, so their
     * commas need spaces around them.
     */
    public static List<String> forMaelstrom(TestOptions options) {
        List<String> command = toArguments(options.forUpstream());
        String models = String.join(" , ", options.get(TestOption.CONSISTENCY_MODELS));
        return withValue(command, TestOption.CONSISTENCY_MODELS, models);
    }

    /** Returns a copy of a command with another value for this option, if the command has the option. */
    private static List<String> withValue(List<String> command, TestOption<?> option, String value) {
        List<String> changed = new ArrayList<>(command);
        int flagIndex = changed.indexOf(option.flag);
        if (flagIndex >= 0) {
            changed.set(flagIndex + 1, value);
        }
        return changed;
    }

    private static List<String> toArguments(TestOptions options) {
        List<String> command = new ArrayList<>(List.of("test", "-w", options.workload()));
        command.addAll(nodesOption(options));
        if (!options.hasPlan()) {
            command.addAll(argumentsFor(GENERATOR_OPTIONS, options.identity()));
        }

        // Leaves out --power-loss if this run kills no node, because the command line would refuse it then.
        TestOptions accepted = options.with(TestOption.POWER_LOSS, options.losesPower());
        command.addAll(argumentsFor(COMMON_OPTIONS, accepted));
        return command;
    }

    /** Returns {@code --node-count} if the nodes are n0, n1 and so on. A scenario always lists them by name. */
    private static List<String> nodesOption(TestOptions options) {
        List<String> nodes = options.get(TestOption.NODES);
        boolean isCountEnough = !options.hasPlan() && options.equals(options.with(TestOption.NODE_COUNT, nodes.size()));
        if (isCountEnough) {
            return List.of("--node-count", Integer.toString(nodes.size()));
        }
        return List.of("--nodes", String.join(",", nodes));
    }

    /** Writes those of the candidates that differ from their defaults. The time limit and rate are always written. */
    private static List<String> argumentsFor(List<TestOption<?>> candidates, TestOptions options) {
        List<String> arguments = new ArrayList<>();
        for (TestOption<?> option : candidates) {
            boolean isAlwaysWritten = option == TestOption.TIME_LIMIT || option == TestOption.RATE;
            if (!isAlwaysWritten && !options.has(option)) {
                continue;
            }
            for (String value : options.texts(option)) {
                arguments.add(option.flag);
                if (!option.isSwitch()) {
                    arguments.add(value);
                }
            }
        }
        return arguments;
    }
}
