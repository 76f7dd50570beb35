package bench.node.jvm;

import module java.base;

/** Notices that calls of {@code Thread.sleep} keep a message unread for long. Only the run tells if that does harm. */
public final class LongSleepDetector {

    /** While a node stays blocked, that is reported again after this time, so some report falls into a timeout. */
    public static final long REPORT_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** The shortest timeout of a client. */
    private static final long MIN_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The sleeps since one began with nothing unread. A message that is older has also waited for a pause. */
    private long sleptNanos;

    private long nextReportNanos;

    void noteSleep(long nanos, boolean hasUnread) {
        sleptNanos = Math.min(nanos, Long.MAX_VALUE / 2) + (hasUnread ? sleptNanos : 0);
    }

    /**
     * Whether to report the current sleep now.
     *
     * @param ageNanos how old the first unread message will be when the sleep ends
     */
    boolean isDue(long nowNanos, long ageNanos) {
        if (Math.min(ageNanos, sleptNanos) < MIN_DELAY_NANOS || nowNanos < nextReportNanos) {
            return false;
        }
        nextReportNanos = nowNanos + REPORT_INTERVAL_NANOS;
        return true;
    }
}
