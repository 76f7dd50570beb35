package bench.run.simulation;

import module java.base;
import bench.net.DeliveryCost;
import bench.net.nemesis.Fates;
import bench.rules.Rule;
import bench.run.TestOptions;

/**
 * When each simulated node starts and gets {@code init}. Real nodes start at different times, so their timers do not
 * run in lockstep. The last one starts at a fixed time, so a scenario's steps keep their meaning with another seed.
 */
public final class StartTimes {

    /** Upstream Maelstrom's nodes answer init up to about a second apart. */
    private static final long SPREAD_NANOS = 1_000_000_000;

    /** Less than a message takes, so that what nodes do at their start, or on equal timers, races. */
    private static final long NARROW_SPREAD_NANOS = DeliveryCost.NORMAL_NANOS / 3;

    private StartTimes() {}

    /** When the last node starts. Clients begin once all have answered. */
    public static long lastNanos(TestOptions test) {
        return test.follows(Rule.STAGGER_STARTS) ? SPREAD_NANOS : 0;
    }

    /** The time of each node of a test with staggered starts. The distance of two nodes depends on no other one. */
    public static Map<String, Long> draw(TestOptions test) {
        long spreadNanos = test.rules().stress().startsNodesTogether() ? NARROW_SPREAD_NANOS : SPREAD_NANOS;
        Map<String, Long> times = new LinkedHashMap<>();
        for (String node : test.settings().nodes()) {
            times.put(node, Fates.Dice.of(test.seed(), "start of " + node).nextLong(spreadNanos));
        }
        long shiftNanos = lastNanos(test) - Collections.max(times.values());
        times.replaceAll((_, nanos) -> nanos + shiftNanos);
        return times;
    }
}
