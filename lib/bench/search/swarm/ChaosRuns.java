package bench.search.swarm;

import module java.base;
import bench.check.Requirement;
import bench.check.liveness.Coordination;
import bench.engine.sim.Player;
import bench.net.nemesis.Fates.Latency;
import bench.rules.Rule;
import bench.run.TestOption;
import bench.run.TestOptions;

/**
 * The runs for nodes that must agree in spite of faults, or survive kills. Faults follow each other at the pace of the
 * nodes' own timeouts, and latencies come near these. Correct nodes may then make no progress, so only safety counts,
 * and that they recover afterwards.
 */
public final class ChaosRuns {

    /** Mean latencies, as shares of a timeout. They are exponential, so some messages take several times as long. */
    private static final List<Double> LATENCIES = List.of(0.05, 0.2);

    /** Between two changes of a fault, in timeouts: often enough for an election and a few commits, but not always. */
    private static final int FAULT_INTERVAL = 3;

    private static final int FAULT_CHANGES = 30;
    private static final double OPERATIONS = 400;

    /** A run at the level's full rate is this many times shorter, so that it does not cost the work of all others. */
    private static final int BUSY_PART = 4;

    private static final int MAX_BUSY_SECONDS = 30;

    private ChaosRuns() {}

    /** Whether a test asks its nodes to agree on an order in spite of faults. */
    public static boolean needsConsensus(TestOptions official) {
        return official.required().contains(Requirement.SAFETY)
                && !official.nemesis().isEmpty()
                && official.availability() == null
                && official.newWorkload().coordination() == Coordination.CONSENSUS;
    }

    /** Whether a test asks its nodes to keep what they have acknowledged in spite of kills. */
    public static boolean needsDurability(TestOptions official) {
        return official.required().contains(Requirement.SAFETY) && official.killsNodes();
    }

    static List<RunKind> of(TestOptions official, Player player) {
        if (!needsConsensus(official) && !needsDurability(official)) {
            return List.of();
        }
        long timeoutMillis = TimeoutEstimator.millis(official, player);
        double interval = FAULT_INTERVAL * timeoutMillis / 1e3;
        long seconds = Math.round(FAULT_CHANGES * interval);
        Set<Requirement> required = EnumSet.copyOf(official.required());
        required.removeAll(Set.of(Requirement.LIVENESS, Requirement.MAJORITY));
        TestOptions test =
                official.stressed(seconds, Math.min(official.rate(), Math.ceil(OPERATIONS / seconds)), interval)
                        .with(TestOption.CHAOS, true)
                        .with(TestOption.REQUIRE, required)
                        .with(TestOption.ALLOW_STARVATION, official.follows(Rule.RECOVERY_PHASE));
        if (!needsConsensus(official)) { // final reads need progress, which a slow network may prevent
            TestOptions busy = test.stressed(Math.min(seconds, MAX_BUSY_SECONDS), official.rate(), interval);
            return List.of(RunKind.near("chaos", official.canAim() ? busy : test, official).aimed());
        }
        List<RunKind> slow =
                LATENCIES.stream()
                        .map(share -> Math.round(share * timeoutMillis))
                        .map(millis ->
                                RunKind.near(
                                        "chaos, " + millis + " ms",
                                        test.withLatency(new Latency(Latency.Distribution.EXPONENTIAL, millis)),
                                        official))
                        .toList();
        if (!official.canAim()) {
            return Stream.concat(Stream.of(RunKind.near("chaos", test, official)), slow.stream()).toList();
        }
        // Proposers collide in busy runs. The others have four times the changes of leader for the same work.
        TestOptions busy =
                slow.getFirst()
                        .test()
                        .stressed(Math.min(seconds / BUSY_PART, MAX_BUSY_SECONDS), official.rate(), interval);
        return Stream.of(List.of(RunKind.near("busy chaos", busy, official)), slow, slow)
                .flatMap(List::stream)
                .map(RunKind::aimed)
                .toList();
    }
}
