package bench.scenario;

import module java.base;
import bench.base.shell.Arguments;
import bench.run.TestOption;
import bench.run.TestOptions;

/** Writes the command line of a test, without what Maelstrom assumes anyway. */
public final class CommandWriter {

    // The names of remembered failures are hashes of commands, so the order in these lists must not change.

    /** The options that generate operations and faults. A plan replaces them. */
    private static final List<TestOption<?>> GENERATING =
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
                    TestOption.AIM);

    /** The options that also apply to a plan. */
    private static final List<TestOption<?>> GENERAL =
            List.of(
                    TestOption.STRESS,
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
     * The arguments after {@code maelstrom}.
     *
     * @param hasSeed false for the other engines, which cannot repeat a run
     * @param more    further options
     * @param args    those of the nodes
     */
    public static List<String> write(TestOptions options, boolean hasSeed, List<String> more, List<String> args) {
        TestOptions written = hasSeed ? options : options.reset(TestOption.SEED, TestOption.SIM_VERSION);
        return new Arguments(write(written)).with(more).withArgs(args).all();
    }

    /** The command of a test's identity in every order of {@code --without}, sorted first. Releases wrote any. */
    public static Stream<List<String>> spellings(TestOptions options, List<String> args) {
        return permutations(options.without().stream().sorted().toList())
                .map(order -> respell(write(options.identity()), TestOption.WITHOUT, order))
                .map(command -> new Arguments(command).withArgs(args).all());
    }

    private static Stream<String> permutations(List<String> names) {
        return names.size() < 2
                ? Stream.of(String.join(",", names))
                : names.stream()
                        .flatMap(first ->
                                permutations(names.stream().filter(name -> !name.equals(first)).toList())
                                        .map(rest -> first + "," + rest));
    }

    /** The arguments for upstream Maelstrom, which has no limits or seeds, and splits names of models at blanks. */
    public static List<String> forMaelstrom(TestOptions options) {
        return respell(
                write(options.identity().withoutLimits()),
                TestOption.CONSISTENCY_MODELS,
                String.join(" , ", options.get(TestOption.CONSISTENCY_MODELS)));
    }

    private static List<String> respell(List<String> command, TestOption<?> option, String text) {
        int at = command.indexOf(option.flag);
        if (at >= 0) {
            command.set(at + 1, text);
        }
        return command;
    }

    private static List<String> write(TestOptions options) {
        List<String> command = new ArrayList<>(List.of("test", "-w", options.workload()));
        List<String> nodes = options.get(TestOption.NODES);
        if (!options.hasPlan() && options.equals(options.with(TestOption.NODE_COUNT, nodes.size()))) {
            command.addAll(List.of("--node-count", Integer.toString(nodes.size())));
        } else {
            command.addAll(List.of("--nodes", String.join(",", nodes)));
        }
        if (!options.hasPlan()) {
            TestOptions identity = options.identity();
            GENERATING.forEach(option -> add(command, identity, option));
        }
        TestOptions general = options.with(TestOption.POWER_LOSS, options.losesPower()); // or it would be refused
        GENERAL.forEach(option -> add(command, general, option));
        return command;
    }

    private static void add(List<String> command, TestOptions options, TestOption<?> option) {
        if (options.has(option) || option == TestOption.TIME_LIMIT || option == TestOption.RATE) {
            for (String text : options.texts(option)) {
                command.addAll(option.isSwitch() ? List.of(option.flag) : List.of(option.flag, text));
            }
        }
    }
}
