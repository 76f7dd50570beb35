package bench.node.threads.stall;

/**
 * Limits the time in which a node's threads are stalled (held up by the simulator) to a tenth of all time. More would
 * make a correct node too slow. Go nodes have the same limit.
 *
 * <p>This is a leaky bucket. Each nanosecond of a stall adds ten nanoseconds of debt, which is paid off as time passes.
 * A stall is allowed unless the debt would exceed that of one full burst. Time in which stalls overlap counts once.
 */
final class StallBudget {
    /** Each nanosecond of a stall is paid for by this many nanoseconds of the node's time. */
    private static final int COST_FACTOR = 10;

    private final long burstNanos;

    /** When the last of the stalls so far ends, by the node's clock. */
    private long lastEndNanos;

    /** When the debt for the stalls so far will be paid off, by the node's clock. */
    private long debtEndNanos;

    /** @param burstNanos for how long threads may stall without a break */
    StallBudget(long burstNanos) {
        this.burstNanos = burstNanos;
    }

    /** Whether the budget has room for a stall that begins at this time and is this long. */
    boolean allows(long beginNanos, long nanos) {
        return debtEndAfter(beginNanos, nanos) <= beginNanos + COST_FACTOR * burstNanos;
    }

    /** Charges a stall to the budget. */
    void charge(long beginNanos, long nanos) {
        debtEndNanos = debtEndAfter(beginNanos, nanos);
        lastEndNanos = Math.max(lastEndNanos, beginNanos + nanos);
    }

    /** Returns when the debt would be paid off if this stall were added. */
    private long debtEndAfter(long beginNanos, long nanos) {
        long nanosWithoutOverlap = Math.clamp(beginNanos + nanos - lastEndNanos, 0, nanos);
        return Math.max(debtEndNanos, beginNanos) + COST_FACTOR * nanosWithoutOverlap;
    }
}
