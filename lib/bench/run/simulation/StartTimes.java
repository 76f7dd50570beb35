package bench.run.simulation;

import module java.base;
import bench.net.DeliveryCost;
import bench.net.nemesis.Fates;
import bench.run.TestOptions;
import bench.run.TestOptions.Waiver;

/**
 * Decides when each simulated node starts and gets {@code init}.
 *
 * <p>Real nodes start at different times, so their timers do not run in lockstep. Simulated nodes therefore start at
 * random times, too. Only the last node always starts at the same time, so that the times of a scenario's steps keep
 * their meaning with another seed.
 */
public final class StartTimes {

    /** Upstream Maelstrom's nodes answer init up to about a second apart. */
    private static final long SPREAD_NANOS = 1_000_000_000;

    /**
     * The spread when nodes start together. It is shorter than the delivery of a message, so the nodes' first steps and
     * their equal timers run concurrently.
     */
    private static final long NARROW_SPREAD_NANOS = DeliveryCost.NORMAL_NANOS / 3;

    private StartTimes() {}

    /**
     * Whether the nodes start at different times. They do not in a scenario with a line before 1 s: that line would
     * have to wait for the last node, and a partition from 0.1 s to 0.9 s would heal as soon as it begins.
     */
    public static boolean areStaggered(TestOptions options) {
        boolean hasEarlyLine = options.hasPlan() && options.plan().beginNanos().orElse(Long.MAX_VALUE) < SPREAD_NANOS;
        return !hasEarlyLine && !options.waived().contains(Waiver.STAGGERED_STARTS);
    }

    /** Returns when the last node starts. Clients begin once all nodes have answered {@code init}. */
    public static long lastNanos(TestOptions options) {
        return areStaggered(options) ? SPREAD_NANOS : 0;
    }

    /**
     * Returns the start time of each node, for a run with staggered starts. Each node has a generator of its own, so
     * the time between two nodes stays the same when a third node is removed from the run.
     */
    public static Map<String, Long> draw(TestOptions options) {
        long spreadNanos = options.rules().stress().startsNodesTogether() ? NARROW_SPREAD_NANOS : SPREAD_NANOS;
        Map<String, Long> startNanos = new LinkedHashMap<>();
        for (String node : options.settings().nodes()) {
            startNanos.put(node, Fates.Dice.of(options.seed(), "start of " + node).nextLong(spreadNanos));
        }

        long shiftNanos = lastNanos(options) - Collections.max(startNanos.values());
        startNanos.replaceAll((_, nanos) -> nanos + shiftNanos);
        return startNanos;
    }
}
