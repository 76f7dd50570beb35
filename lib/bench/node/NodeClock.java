package bench.node;

import module java.base;
import bench.net.EventLoop;

/** One node's clock, exact to the nanosecond. It may leap ahead, and run fast or slow, but never goes back. */
public final class NodeClock {

    /** What a wall clock shows when a simulation begins, counted from 1970. */
    public static final long WALL_EPOCH_NANOS = 2_000_000_000L * 1_000_000_000;

    private static final int EXACT_PERCENT = 100;

    /** A wait of some years. A longer one would overflow, so it ends early; no simulation lasts so long. */
    private static final long LONGEST_WAIT_NANOS = Long.MAX_VALUE / (2 * EXACT_PERCENT);

    /** A prime, so that up to a thousand nodes differ within a microsecond. */
    private static final int APART_NANOS = 397;

    private static final int MICROSECOND_NANOS = 1_000;

    private final EventLoop loop;
    private int percent = EXACT_PERCENT;
    private long changedAtLoop;
    private long changedAtNode;

    /** A clock that agrees with the loop's, until {@link #skew}. */
    public NodeClock(EventLoop loop) {
        this.loop = loop;
    }

    public long now() {
        return changedAtNode + (loop.now() - changedAtLoop) * percent / EXACT_PERCENT;
    }

    /** What the loop's clock will show when this one reaches a moment that has not passed. */
    public long loopNanos(long nanos) {
        long wait = Math.min(nanos - changedAtNode, LONGEST_WAIT_NANOS);
        return changedAtLoop + Math.ceilDiv(wait * EXACT_PERCENT, percent);
    }

    /**
     * Nodes may start at the same moment, which no two processes do. Many programs take the nanoseconds of their start
     * for random numbers, and would all draw the same ones. So this sets each clock ahead by a part of a microsecond.
     */
    public void setApart(String node) {
        skew(Math.floorMod((node.hashCode() - "n0".hashCode()) * APART_NANOS, MICROSECOND_NANOS), EXACT_PERCENT);
    }

    /** Makes the clock leap ahead, and run at this rate from then on. */
    public void skew(long leapNanos, int percent) {
        changedAtNode = now() + leapNanos;
        changedAtLoop = loop.now();
        this.percent = percent;
    }
}
