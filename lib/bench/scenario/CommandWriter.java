package bench.scenario;

import module java.base;
import bench.check.Requirement;
import bench.run.TestOptions;
import bench.workload.Workload.Settings;

/** Writes the command line of a test, without what Maelstrom assumes anyway. */
public final class CommandWriter {

    private final List<String> words = new ArrayList<>(List.of("test"));

    /**
     * The words after {@code maelstrom}. A plan already contains the operations and faults, so then they only name the
     * nodes and clients, the latency, and how the run is judged.
     *
     * @param hasSeed false for the other engines, which cannot repeat a run
     * @param more    further options
     * @param args    those of the nodes
     */
    public static List<String> write(TestOptions options, boolean hasSeed, List<String> more, List<String> args) {
        CommandWriter command = withLimits(options);
        command.add("--require", Requirement.join(options.required()), "");
        command.add("--seed", hasSeed ? options.seed() : null, null);
        command.words.addAll(more);
        return command.followedBy(args);
    }

    /** The arguments that identify a test: all but seed and requirements. Names of stored files depend on them. */
    public static List<String> withoutSeed(TestOptions options, List<String> args) {
        return withLimits(options).followedBy(args);
    }

    /** {@link #withoutSeed} in every order of {@code --without}, sorted order first. Earlier releases wrote any. */
    public static Stream<List<String>> spellings(TestOptions options, List<String> args) {
        return permutations(options.without().stream().sorted().toList()).map(order -> {
            CommandWriter command = withLimits(options);
            if (!order.isEmpty()) {
                command.words.set(command.words.indexOf("--without") + 1, order);
            }
            return command.followedBy(args);
        });
    }

    private static Stream<String> permutations(List<String> names) {
        return names.size() < 2 ? Stream.of(String.join(",", names)) : names.stream().flatMap(first ->
                permutations(names.stream().filter(name -> !name.equals(first)).toList())
                        .map(rest -> first + "," + rest));
    }

    private static CommandWriter withLimits(TestOptions options) {
        CommandWriter command = new CommandWriter(options, ",");
        command.add("--max-msgs-per-op", options.limits().maxMsgsPerOp(), null);
        command.add("--max-median", options.limits().maxMedianMillis(), null);
        command.add("--max-latency", options.limits().maxLatencyMillis(), null);
        return command;
    }

    private List<String> followedBy(List<String> args) {
        if (!args.isEmpty()) {
            words.add("--");
            words.addAll(args);
        }
        return List.copyOf(words);
    }

    /** The arguments for upstream Maelstrom, which has no limits or seeds, and splits names of models at blanks. */
    public static List<String> forMaelstrom(TestOptions options, boolean stderr, boolean netSend, boolean netRecv) {
        CommandWriter command = new CommandWriter(options, " , ");
        command.addFlag("--log-stderr", stderr);
        command.addFlag("--log-net-send", netSend);
        command.addFlag("--log-net-recv", netRecv);
        return command.words;
    }

    private CommandWriter(TestOptions options, String betweenModels) {
        Settings settings = options.settings();
        List<String> nodes = settings.nodes();
        add("-w", options.workload(), null);
        if (options.hasPlan() || !nodes.equals(IntStream.range(0, nodes.size()).mapToObj(i -> "n" + i).toList())) {
            add("--nodes", String.join(",", nodes), null);
        } else {
            add("--node-count", nodes.size(), null);
        }
        if (!options.hasPlan()) {
            add("--time-limit", options.timeLimitSeconds(), null);
            add("--rate", options.rate(), null);
            add("--max-txn-length", settings.maxTxnLength(), TestOptions.TXN_LENGTH);
            add("--max-writes-per-key", settings.maxWritesPerKey(), TestOptions.WRITES_PER_KEY);
            add("--nemesis", String.join(",", options.nemesis()), "");
            add("--nemesis-interval", options.nemesis().isEmpty() ? null : options.nemesisIntervalSeconds(),
                    (double) TestOptions.NEMESIS_INTERVAL);
            add("--key-count", settings.keyCount(), null);
        }
        addFlag("--stress", options.stress()); // also for a plan, because the services go by it
        options.stallAt().forEach(line -> add("--stall-at", line, null));
        add("--without", String.join(",", new TreeSet<>(options.without())), "");
        boolean isEven = settings.concurrency() % nodes.size() == 0;
        add("--concurrency", isEven ? settings.concurrency() / nodes.size() + "n" : settings.concurrency(),
                TestOptions.CONCURRENCY);
        add("--latency", options.latency().meanMillis(), 0L);
        add("--latency-dist", options.latency().distribution().name().toLowerCase(Locale.ROOT),
                TestOptions.DISTRIBUTION);
        add("--topology", settings.topology(), TestOptions.TOPOLOGY);
        add("--consistency-models", String.join(betweenModels, settings.consistencyModels()), TestOptions.MODELS);
        add("--availability", options.availability(), null);
    }

    private void addFlag(String flag, boolean isOn) {
        if (isOn) {
            words.add(flag);
        }
    }

    private void add(String option, Object value, Object defaultValue) {
        if (value != null && !value.equals(defaultValue)) {
            words.add(option);
            words.add(value instanceof Double number && number == Math.rint(number)
                    ? Long.toString(number.longValue()) : value.toString()); // 100, not 100.0
        }
    }
}
