package bench.node.threads.stall;

/** Keeps the stalls of a node to a tenth of the time, as in Go. Stalls at the same time count once. */
final class TimeShare {
    private static final int PARTS = 10;

    private final long burstNanos;
    private long lastEndNanos;

    /** The stalls so far have used their share of the time up to here. */
    private long paidUntilNanos;

    /** @param burstNanos for how long threads may stall without a break */
    TimeShare(long burstNanos) {
        this.burstNanos = burstNanos;
    }

    boolean allows(long beginNanos, long nanos) {
        return paidUntilAfter(beginNanos, nanos) <= beginNanos + PARTS * burstNanos;
    }

    void charge(long beginNanos, long nanos) {
        paidUntilNanos = paidUntilAfter(beginNanos, nanos);
        lastEndNanos = Math.max(lastEndNanos, beginNanos + nanos);
    }

    private long paidUntilAfter(long beginNanos, long nanos) {
        return Math.max(paidUntilNanos, beginNanos) + PARTS * Math.clamp(beginNanos + nanos - lastEndNanos, 0, nanos);
    }
}
