package bench.node;

import module java.base;
import bench.net.EventLoop;

/**
 * The monotonic clock of one simulated node, in nanoseconds.
 *
 * <p>It follows the virtual time of the event loop until it is {@linkplain #skew skewed}. It can then leap ahead, and
 * run fast or slow, but it never goes back.
 */
public final class NodeClock {

    /** What a wall clock shows when a simulation begins, in nanoseconds since 1970. */
    public static final long WALL_EPOCH_NANOS = 2_000_000_000L * 1_000_000_000;

    /** The rate of a clock that runs exactly as fast as the event loop's. */
    private static final int EXACT_PERCENT = 100;

    /** Longer waits end early, because converting them would overflow. No simulation lasts this long: over a year. */
    private static final long MAX_WAIT_NANOS = Long.MAX_VALUE / (2 * EXACT_PERCENT);

    /** The offsets of {@link #applyNodeOffset} are below one microsecond. */
    private static final int OFFSET_RANGE_NANOS = 1_000;

    /** The step from one node's offset to the next. A prime, so that a thousand steps give a thousand offsets. */
    private static final int OFFSET_STEP_NANOS = 397;

    private final EventLoop loop;

    /** How fast this clock runs, in percent of the event loop's speed. */
    private int ratePercent = EXACT_PERCENT;

    // What the event loop's clock and this clock showed just after the last skew.
    private long loopNanosAtSkew;
    private long nodeNanosAtSkew;

    public NodeClock(EventLoop loop) {
        this.loop = loop;
    }

    public long now() {
        long loopNanosSinceSkew = loop.now() - loopNanosAtSkew;
        return nodeNanosAtSkew + loopNanosSinceSkew * ratePercent / EXACT_PERCENT;
    }

    /** Converts a time of this clock to the event loop's time. {@code nodeNanos} must not be in the past. */
    public long loopNanos(long nodeNanos) {
        long nodeNanosSinceSkew = Math.min(nodeNanos - nodeNanosAtSkew, MAX_WAIT_NANOS);
        return loopNanosAtSkew + Math.ceilDiv(nodeNanosSinceSkew * EXACT_PERCENT, ratePercent);
    }

    /**
     * Sets this clock ahead by a fraction of a microsecond that depends on the node's name.
     *
     * <p>Simulated nodes can start in the same nanosecond, which real processes never do. Many programs seed their
     * random numbers with the time of their start, and would otherwise all draw the same numbers.
     */
    public void applyNodeOffset(String node) {
        int nodeNumber = node.hashCode() - "n0".hashCode(); // 0 for n0, 1 for n1, and so on up to n9
        int offsetNanos = Math.floorMod(nodeNumber * OFFSET_STEP_NANOS, OFFSET_RANGE_NANOS);
        skew(offsetNanos, EXACT_PERCENT);
    }

    /** Makes the clock leap ahead, and from then on run at this percentage of the event loop's speed. */
    public void skew(long leapNanos, int percent) {
        nodeNanosAtSkew = now() + leapNanos;
        loopNanosAtSkew = loop.now();
        ratePercent = percent;
    }
}
