package bench.node.jvm;

import module java.base;

/**
 * Detects calls of {@code Thread.sleep} that keep a script from reading a message for a long time.
 *
 * <p>That is not an error in itself. The node only logs a note, which a report can name as the cause if a client's
 * request times out at about the same time.
 */
public final class LongSleepDetector {

    /** How often a node that stays blocked is reported again, so that a later timeout has a recent note, too. */
    public static final long REPORT_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** The shortest delay that is reported. No client has a shorter timeout. */
    private static final long MIN_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Limits a sleep such as {@code Thread.sleep(Long.MAX_VALUE)}, so that adding it up does not overflow. */
    private static final long MAX_SLEEP_NANOS = Long.MAX_VALUE / 2;

    /** How long the node has slept in total. The sum restarts with each sleep that begins with an empty inbox. */
    private long sleptNanos;

    /** The earliest time at which a sleep is reported again. */
    private long nextReportNanos;

    /**
     * Records a sleep that is about to begin.
     *
     * @param hasUnread whether a message is already waiting in the node's inbox
     */
    void noteSleep(long nanos, boolean hasUnread) {
        if (!hasUnread) {
            sleptNanos = 0;
        }
        sleptNanos += Math.min(nanos, MAX_SLEEP_NANOS);
    }

    /**
     * Returns whether to report the current sleep now. If so, the next report is not due for another interval.
     *
     * @param ageNanos how old the oldest unread message will be when the sleep ends
     */
    boolean isDue(long nowNanos, long ageNanos) {
        // A message that is older than the sleeps has also waited for a pause fault, which the script did not cause.
        long delayNanos = Math.min(ageNanos, sleptNanos);
        if (delayNanos < MIN_DELAY_NANOS || nowNanos < nextReportNanos) {
            return false;
        }
        nextReportNanos = nowNanos + REPORT_INTERVAL_NANOS;
        return true;
    }
}
