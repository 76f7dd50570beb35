package bench.search.swarm;

import module java.base;
import bench.check.liveness.Coordination;
import bench.history.FaultType;
import bench.rules.Rule;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.workload.Settings;
import bench.workload.larger.Dimension;
import bench.workload.larger.LogScale;
import bench.workload.larger.Sizes;

/**
 * The runs that go beyond the sizes of a test, within its workload's {@link Ranges}. They keep its nodes and its kinds
 * of faults, and have {@code --allow-slow}. Some go to the end of a range, and the others draw every size.
 *
 * <p>An official run has one or two clients per node, and Kafka logs of at most 16 messages, so it misses bugs that
 * need more. No level asks for speed at the larger sizes. A node fails there only for a wrong or malformed answer, an
 * exit, lost data, an exception that costs a reply, or a request that it cannot serve even after the load has ended.
 * In a test without {@code --require}, such a failure is only a warning.
 */
public record LargerRuns(TestOptions official) {

    /** Operations per second: about what one client can do, so that a long run takes little virtual time. */
    private static final int RATE = 1_000;

    private static final int MIN_RATE = 30;

    private static final int MIN_WRITES = 10;

    /** About ten bursts. Only runs up to this size have slow services: a poll may need a request for each message. */
    private static final int FEW_WRITES = 60;

    /** The mean of the draws. */
    private static final int TYPICAL_WRITES = 200;

    /** The time limit has room for an election, and then for a node that takes this few writes per second. */
    private static final int SLOW_RATE = 20;

    private static final int ELECTION_SECONDS = 10;

    private boolean exist() {
        return ends().has(Dimension.OVERLAP) && turnedOffBy().isEmpty();
    }

    /** The options for which a search has none of these runs. A test that sets a size of its own keeps it. */
    public List<String> turnedOffBy() {
        List<String> options = new ArrayList<>();
        TestOption.OF_LARGER_RUNS.stream().filter(official::has).forEach(option -> options.add(option.flag));
        if (!official.follows(Rule.LARGER_RUNS)) {
            options.add("--sim-version 1");
        }
        if (official.rate() == 0) {
            options.add("--rate 0");
        }
        return options;
    }

    private Sizes ends() {
        return official.ranges().ends();
    }

    /** The runs that together reach the end of each range. A costly node gets only the first ones. */
    List<RunKind> toTheEnds() {
        if (!exist()) {
            return List.of();
        }
        Sizes ends = ends();
        List<RunKind> runs = new ArrayList<>();
        TestOptions overlapping =
                withOverlap(writing(FEW_WRITES), ends.get(Dimension.OVERLAP))
                        .with(TestOption.SERVICE_LATENCY, ends.get(Dimension.SERVICE_LATENCY));
        runs.add(end("most overlap", hasLeader() ? overlapping : withHotNode(overlapping)));
        if (!ends.has(Dimension.KEY_WRITES)) {
            runs.add(runs.getFirst()); // a duplicate id in a single run may be chance
        } else {
            TestOptions longest = withOverlap(withTxnLength(writing(ends.get(Dimension.KEY_WRITES)), 1), 2);
            // Later writes to one key would cover up what a fault has lost.
            TestOptions manyKeys = withKeys(longest, ends.get(Dimension.KEYS));
            if (ends.has(Dimension.BACKLOG)) {
                runs.add(end("largest backlog", withHotNode(withFaults(manyKeys, List.of(FaultType.PARTITION)))));
            }
            // Without partitions, this is the run in which one node takes them all.
            boolean lacksBacklog = !ends.equals(official.newWorkload().requests().ranges().ends());
            runs.add(end("most writes", lacksBacklog ? withHotNode(longest) : longest));
            List<FaultType> otherFaults =
                    official.nemesis().stream()
                            .filter(fault -> fault != FaultType.PARTITION || !ends.has(Dimension.BACKLOG))
                            .toList();
            if (!otherFaults.isEmpty() || ends.has(Dimension.KEYS) && !ends.has(Dimension.BACKLOG)) {
                runs.add(end("most keys", withFaults(manyKeys, otherFaults)));
            }
        }
        if (ends.has(Dimension.TXN_LENGTH)) {
            runs.add(
                    end(
                            "longest transactions",
                            withTxnLength(
                                    withKeys(writing(FEW_WRITES), ends.get(Dimension.KEYS)),
                                    ends.get(Dimension.TXN_LENGTH))));
        }
        return runs;
    }

    /** This run with as many clients as a node must serve at once; the same if a search has no larger runs. */
    TestOptions withMostOverlap(TestOptions run) {
        return !exist()
                ? run
                : withOverlap(run.allowingSlow().reset(TestOption.AVAILABILITY), ends().get(Dimension.OVERLAP));
    }

    /** Where nodes agree on an order, a hot node may be a follower that refuses everything. */
    private boolean hasLeader() {
        return official.newWorkload().coordination() == Coordination.CONSENSUS;
    }

    private static RunKind end(String name, TestOptions test) {
        return RunKind.drawn(name, test, RunKind.Size.END_OF_RANGE, random -> drawHotNode(test, random));
    }

    List<RunKind> withDrawnSizes(int runs) {
        TestOptions typical = writing(ends().has(Dimension.KEY_WRITES) ? TYPICAL_WRITES : FEW_WRITES);
        return Collections.nCopies(
                exist() ? runs : 0,
                RunKind.drawn(
                        "drawn sizes", typical, RunKind.Size.DRAWN, random -> drawHotNode(drawSizes(random), random)));
    }

    private static TestOptions drawHotNode(TestOptions run, RandomGenerator random) {
        Settings settings = run.settings();
        return run.hotNode().isEmpty()
                ? run
                : run.with(TestOption.HOT_NODE, settings.nodes().get(random.nextInt(settings.nodesWithClients())));
    }

    private TestOptions drawSizes(RandomGenerator random) {
        Sizes ends = ends();
        ToIntFunction<Dimension> size = dimension -> LogScale.draw(random, 1, Math.max(1, ends.get(dimension)));
        int steps = LogScale.draw(random, MIN_WRITES, Math.max(FEW_WRITES, ends.get(Dimension.KEY_WRITES)));
        int txnLength = size.applyAsInt(Dimension.TXN_LENGTH);
        TestOptions run =
                withTxnLength(writing(Math.max(MIN_WRITES, steps / txnLength)), txnLength)
                        .with(TestOption.RATE, (double) LogScale.draw(random, MIN_RATE, RATE));
        run = withKeys(run, LogScale.draw(random, 1, Math.clamp(ends.get(Dimension.KEYS), 1, steps)));
        run = withOverlap(run, LogScale.draw(random, 2, ends.get(Dimension.OVERLAP))); // other runs have one client
        if (steps <= FEW_WRITES && random.nextBoolean()) {
            run = run.with(TestOption.SERVICE_LATENCY, size.applyAsInt(Dimension.SERVICE_LATENCY));
        }
        if (random.nextBoolean()) {
            run = withFaults(run, official.get(TestOption.NEMESIS));
        }
        return random.nextBoolean() && !ChaosRuns.needsConsensus(run) ? withHotNode(run) : run;
    }

    /** What to try if a run to the end of a range costs too much; empty if it is small already. */
    static Optional<TestOptions> smaller(TestOptions run) {
        int writes = run.get(TestOption.WRITES) / 4;
        return writes < MIN_WRITES ? Optional.empty() : Optional.of(withWrites(run, writes));
    }

    /** A run on one key, without faults. */
    private TestOptions writing(int writes) {
        return withWrites(official.withoutFaults().stressed(1, RATE, 1), writes)
                .allowingSlow()
                .reset(TestOption.AVAILABILITY, TestOption.KEY_COUNT, TestOption.MAX_WRITES_PER_KEY);
    }

    private static TestOptions withWrites(TestOptions run, int writes) {
        return run.with(TestOption.WRITES, writes)
                .with(TestOption.TIME_LIMIT, (long) ELECTION_SECONDS + writes / SLOW_RATE);
    }

    private static TestOptions withOverlap(TestOptions run, int clients) {
        int own = Math.ceilDiv(run.settings().ownClients(), run.get(TestOption.NODE_COUNT));
        return run.with(TestOption.ADDED_CLIENTS, Math.max(0, clients - own));
    }

    private static TestOptions withKeys(TestOptions run, int keys) {
        return keys > 1 ? run.with(TestOption.KEY_COUNT, keys) : run;
    }

    private TestOptions withTxnLength(TestOptions run, int steps) {
        return ends().has(Dimension.TXN_LENGTH) ? run.with(TestOption.MAX_TXN_LENGTH, steps) : run;
    }

    private static TestOptions withHotNode(TestOptions run) {
        List<String> nodes = run.settings().nodes();
        return nodes.size() > 1 ? run.with(TestOption.HOT_NODE, nodes.getFirst()) : run;
    }

    /** A partition lasts, so that a backlog grows. Other faults change each second, so that nodes restart with data. */
    private static TestOptions withFaults(TestOptions run, List<FaultType> faults) {
        return run.with(TestOption.NEMESIS, faults)
                .with(
                        TestOption.NEMESIS_INTERVAL,
                        faults.equals(List.of(FaultType.PARTITION)) ? RunKind.UNBROKEN : 1.0);
    }
}
