package bench.search.swarm;

import module java.base;
import bench.check.Requirement;
import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.history.FaultType;
import bench.net.nemesis.Fates.Latency;
import bench.rules.Rule;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.stress.Stress;
import bench.search.swarm.BudgetSlice.Position;
import bench.search.swarm.BudgetSlice.Split;
import bench.workload.Broadcast;
import bench.workload.Counter;
import bench.workload.Echo;
import bench.workload.Kafka;
import bench.workload.LinKv;
import bench.workload.Transactions;
import bench.workload.UniqueIds;
import bench.workload.larger.Dimension;

/**
 * All kinds of randomized runs of a test. Soak files depend on them, so a new or changed kind needs a {@link Rule} of
 * a new version. A cap is a few times the runs that any node of {@code tests/broken} needs in {@code Detections}.
 *
 * @param hasShortIds whether the node's random ids look too short, so that a duplicate is within reach
 */
record RunTable(TestOptions official, Player player, CostModel costs, boolean hasShortIds) {

    private static final double UNLIMITED = Double.POSITIVE_INFINITY;

    /** The most operations per second in a brief run. A test with more is busy. */
    private static final int BRIEF_RATE = 100;

    /** Ten seconds for an election, and ten in which nodes must serve. */
    private static final int STEADY_SECONDS = 20;

    /** In that time, it gives every node dozens of requests of each type. */
    private static final int STEADY_RATE = 20;

    List<BudgetSlice> slices() {
        LargerRuns larger = new LargerRuns(official);
        boolean isStateless = official.newWorkload() instanceof Echo;
        // The main kinds show a simple bug in their first runs. Only aimed chaos reaches the deep bugs of consensus.
        boolean favoursChaos = official.canAim() && ChaosRuns.needsConsensus(official);
        double usualEffort = isStateless ? 0.5 : 1;
        double mainEffort = favoursChaos ? 0.25 : usualEffort;
        double chaosEffort = favoursChaos ? 1.8 : 0.5;
        return List.of(
                new BudgetSlice(Position.MAIN, Split.EVENLY, mainEffort, ofWorkload()),
                new BudgetSlice(Position.EARLY, Split.IN_ORDER, 0.5, stalls()),
                new BudgetSlice(Position.EARLY, Split.IN_ORDER, 0.6, larger.toTheEnds()),
                new BudgetSlice(Position.LAST, Split.IN_ORDER, 0.09, larger.withDrawnSizes(8)),
                new BudgetSlice(Position.LAST, Split.EVENLY, chaosEffort, ChaosRuns.of(official, player)),
                new BudgetSlice(Position.LAST, Split.IN_ORDER, UNLIMITED, forLiveness()),
                new BudgetSlice(Position.FIRST, Split.IN_ORDER, UNLIMITED, forMajority()),
                lastRuns(),
                new BudgetSlice(Position.LAST, Split.IN_ORDER, 0.25, singleUseKeys()));
    }

    /** The kinds that show a bug soonest. A slow node gets only the first few, so these differ most. */
    private List<RunKind> ofWorkload() {
        RunKind brief = stressed("brief", 2, BRIEF_RATE, 1);
        RunKind tiny = stressed("tiny", 1, 20, 10);
        return switch (official.newWorkload()) {
            case Echo _ when official.follows(Rule.CAP_STATELESS_RUNS) -> // about what a node with threads gets
                    extended(List.of(brief.atMost(25), tiny.atMost(100)));
            case UniqueIds _ -> { // ids that depend on the clock need many requests at once
                RunKind dense = stressed("dense", hasShortIds ? 10 : 1, 100_000, 1);
                yield hasShortIds
                        ? List.of(brief, dense, dense)
                        : concat(List.of(brief.atMost(6)), Collections.nCopies(6, dense));
            }
            case Broadcast _ -> ofBroadcast(brief.atMost(10));
            case Counter _ -> extended(Collections.nCopies(4, stressed("tiny", 1, 20, 1).atMost(48)));
            case Kafka _ -> {
                RunKind second = stressed("brief", 1, BRIEF_RATE, 1);
                yield extended(List.of(onOneKey(tiny).atMost(40), onOneKey(second).atMost(30), second.atMost(10)));
            }
            case LinKv _ -> ofRegisters(brief);
            case Transactions _ when looksForWriteCycles() -> {
                RunKind pairs = onFewKeys(2, official.stressed(10, 20, 1).withoutFaults()).atMost(hasFaults() ? 13 : 9);
                // During a partition, neither node knows of the other's writes.
                RunKind apart = onFewKeys(3, official.stressed(5, 40, RunKind.UNBROKEN)).atMost(4);
                yield concat(extended(List.of(brief.atMost(3))), List.of(pairs, pairs, apart));
            }
            // Some anomalies need thousands of transactions. Brief runs must add up to those unless the test has them.
            case Transactions _ when isBusy() -> extended(List.of(brief.atMost(8), tiny.atMost(20)));
            default -> extended(List.of(brief, tiny));
        };
    }

    /** Tiny runs pay off with partitions. An official run at a high rate fills queues of a hundred values by itself. */
    private List<RunKind> ofBroadcast(RunKind brief) {
        boolean hasLimits = !official.limits().none();
        return extended(
                List.of(
                        brief,
                        hasLimits ? RunKind.exactly("official, shortened", official.shortened(2)) : brief,
                        stressed("tiny", 1, 10, 10).atMost(hasLimits ? 0 : hasFaults() ? 80 : 10),
                        stressed("full queues", 10, BRIEF_RATE, 20).atMost(official.rate() < BRIEF_RATE ? 1 : 0)));
    }

    /** These outlast a timeout, whose effect shows later. Bugs of consensus need faults, and then all runs. */
    private List<RunKind> ofRegisters(RunKind brief) {
        if (official.killsNodes()) {
            return List.of(stressed("quick restarts", 5, BRIEF_RATE, 0.3), stressed("restarts", 5, 50, 0.5).aimed());
        }
        return concat(
                Stream.of(brief, stressed("medium", 5, 50, 1), stressed("long", 10, 50, 2))
                        .map(kind -> kind.atMost(hasFaults() ? Integer.MAX_VALUE : 10))
                        .toList(),
                reordered());
    }

    /** A workload's brief kinds, with those that the test's faults and rate call for. */
    private List<RunKind> extended(List<RunKind> brief) {
        if (official.killsNodes()) { // after a long absence, clients ask for other keys
            // Few kills, because peers that restart may send again what a node has lost.
            RunKind few = stressed("few restarts", 3, BRIEF_RATE, 0.7).aimed();
            return concat(
                    List.of(
                            stressed("quick restarts", 5, BRIEF_RATE, 0.3).atMost(8),
                            stressed("slow restarts", 30, 3, 2).atMost(14)),
                    official.canAim() ? List.of(few) : List.of());
        }
        List<RunKind> kinds = new ArrayList<>(brief);
        if (official.nemesis().contains(FaultType.PARTITION)) { // a node may give up, or retry more and more slowly
            kinds.add(
                    1,
                    stressed("long partition", 20, Math.min(official.rate(), 10), RunKind.UNBROKEN).aimed().atMost(5));
            int maxRuns = looksForWriteCycles() ? 1 : 3; // the runs on few keys find more
            kinds.add(
                    Math.min(3, kinds.size()),
                    stressed("very long partition", 100, 0.3, RunKind.UNBROKEN).atMost(maxRuns));
        }
        kinds.addAll(reordered());
        if (isBusy()) {
            concat(brief, brief).forEach(kind -> kinds.add(onOneKey(kind)));
            // For what happens once in thousands of operations. Larger runs find the same, so the caps are 0.
            kinds.add(onOneKey(withoutFaults("busy", official.stressed(10, official.rate(), 1))).atMost(0));
            if (hasFaults()) {
                kinds.add(stressed("busy partition", 5, official.rate(), RunKind.UNBROKEN).atMost(0));
            }
        }
        return kinds;
    }

    /** Only with a latency of its own does a message overtake an earlier one from the same sender. */
    private List<RunKind> reordered() {
        double rate = Math.min(official.rate(), 300); // keeps several messages on one link
        TestOptions test =
                official.stressed(1, rate, official.nemesisIntervalSeconds())
                        .withLatency(new Latency(Latency.Distribution.EXPONENTIAL, 2)); // too short for any timeout
        boolean hasPeers = official.get(TestOption.NODE_COUNT) > 1;
        return hasPeers ? List.of(onOneKey(withoutFaults("reordered", test)).atMost(8)) : List.of();
    }

    /**
     * Runs for races between Java's threads. Handlers overlap only with two clients on a node, which must not change
     * the verdict of a test without requirements. A run has time to ask a node again after a timeout. A rare race
     * fails about one run in ten, and twice as many with four clients on a node.
     */
    private List<RunKind> stalls() {
        if (!costs.hasSimulatedThreads() || official.required().isEmpty()) {
            return List.of();
        }
        TestOptions test =
                official.stressed(10, 10, official.nemesisIntervalSeconds())
                        .withClients(
                                Math.max(2 * official.get(TestOption.NODE_COUNT), official.settings().ownClients()));
        List<RunKind> kinds = new ArrayList<>(stallsIn("stalls", test));
        if (official.follows(Rule.STALL_ANYWHERE)) {
            kinds.addAll(stallsIn("stalls, most overlap", new LargerRuns(official).withMostOverlap(test)));
        }
        return Collections.nCopies(15, kinds).stream().flatMap(List::stream).toList();
    }

    /** A key's first use often races. */
    private List<RunKind> stallsIn(String name, TestOptions test) {
        RunKind plain = withoutFaults(name, test);
        RunKind newKeys =
                !official.ranges().ends().has(Dimension.KEYS)
                        ? plain
                        : onOneKey(withoutFaults(name, test.with(TestOption.MAX_WRITES_PER_KEY, 4)));
        return List.of(newKeys.where(Stress::stallsThreads), plain.where(Stress::stallsThreads));
    }

    /** These find lost writes that later ones would cover up. They are long, so that even a slow timer repeats. */
    private List<RunKind> singleUseKeys() {
        RunKind kind = withoutFaults("single-use keys", official.stressed(20, 8, 1));
        return Collections.nCopies(kind.test().allowsSingleUseKeys() ? 4 : 0, kind.where(Stress::hasSingleUseKeys));
    }

    /**
     * Liveness shows only in a long period without a change of faults, which no other run need have. A recovery phase
     * repeats only requests that have failed, so a node that a heal gets stuck needs clients that go on after it.
     */
    private List<RunKind> forLiveness() {
        List<RunKind> runs = new ArrayList<>();
        if (official.required().contains(Requirement.LIVENESS) && official.availability() == null) {
            if (hasFaults() || official.timeLimitSeconds() < STEADY_SECONDS) {
                runs.add(RunKind.exactly("steady", official.withoutFaults().shortened(STEADY_SECONDS)));
            }
            if (hasFaults() && official.newWorkload().requests().finalPhase().isEmpty()) { // that would show recovery
                runs.addAll(
                        Collections.nCopies(
                                4,
                                stressed(
                                        "recovery",
                                        2 * STEADY_SECONDS,
                                        Math.min(official.rate(), STEADY_RATE),
                                        STEADY_SECONDS)));
            }
        }
        return runs;
    }

    /**
     * No other runs can show that a majority does not serve, so even a short search needs these. Two of nine partitions
     * isolate a given one of three nodes, so fewer than 1 % of searches never do.
     */
    private List<RunKind> forMajority() {
        return Collections.nCopies(
                official.required().contains(Requirement.MAJORITY) && hasFaults() ? 20 : 0,
                stressed("majority", STEADY_SECONDS, Math.min(official.rate(), STEADY_RATE), RunKind.UNBROKEN));
    }

    /**
     * Repeats of the official test detect nothing that denser runs miss, except for an exceeded limit. At a level,
     * their place goes to an aimed fault of up to 100 s, after which clients go on while the nodes catch up.
     */
    private BudgetSlice lastRuns() {
        if (!official.follows(Rule.FEW_OFFICIAL_REPEATS) || !official.limits().none()) {
            return new BudgetSlice(Position.LAST, Split.IN_ORDER, 1, repeats());
        }
        boolean aims = official.canAim() && !official.required().isEmpty();
        RunKind longest = stressed("very long fault", 110, 0.5, RunKind.UNBROKEN).aimed();
        return new BudgetSlice(Position.LAST, Split.IN_ORDER, 0.05, aims ? List.of(longest) : repeats());
    }

    /** A node that passes half of the official runs passes five once in 32 tries. A large test is not worth that. */
    private List<RunKind> repeats() {
        double operations = official.rate() * official.timeLimitSeconds();
        return Collections.nCopies(operations > 10_000 ? 0 : 4, RunKind.exactly("official", official));
    }

    private RunKind stressed(String name, long seconds, double operationsPerSecond, double faultIntervalSeconds) {
        return RunKind.near(name, official.stressed(seconds, operationsPerSecond, faultIntervalSeconds), official);
    }

    private RunKind withoutFaults(String name, TestOptions stressed) {
        return RunKind.near(name, stressed.withoutFaults(), official);
    }

    /**
     * Bursts of transactions overlap on three keys. Only a key's final value orders its writes, so a new key takes its
     * place after a few. The rate is low, so that a key is still in use when its value arrives from a peer.
     */
    private RunKind onFewKeys(int writesPerKey, TestOptions stressed) {
        return RunKind.near(
                "few keys, " + writesPerKey + " writes each",
                stressed.with(TestOption.KEY_COUNT, 3).with(TestOption.MAX_WRITES_PER_KEY, writesPerKey),
                official);
    }

    private boolean looksForWriteCycles() {
        return official.newWorkload() instanceof Transactions transactions
                && !transactions.ofLists()
                && isBusy()
                && official.follows(Rule.CHECK_FINAL_WRITES)
                && official.required().contains(Requirement.SAFETY);
    }

    /** All clients use the same key, so that their operations conflict. */
    private static RunKind onOneKey(RunKind kind) {
        return kind.changed("one key", test -> test.with(TestOption.KEY_COUNT, 1));
    }

    private boolean hasFaults() {
        return !official.nemesis().isEmpty();
    }

    private boolean isBusy() {
        return official.rate() > BRIEF_RATE;
    }

    private static List<RunKind> concat(List<RunKind> first, List<RunKind> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
