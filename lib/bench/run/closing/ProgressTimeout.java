package bench.run.closing;

import module java.base;
import bench.net.EventLoop;

/**
 * The deadline until which the bench waits for lagging nodes after a test. It is either fixed, or it grows with the
 * length of the run and starts again whenever the nodes make progress.
 */
final class ProgressTimeout {

    /** A node may go through all its values before it sends the missing ones. Level 3c allows this much per value. */
    private static final long NANOS_PER_OPERATION = TimeUnit.MILLISECONDS.toNanos(100);

    private final EventLoop loop;
    private final boolean growsWithRun;
    private final boolean toleratesLag;
    private final long beginNanos;

    /** The least time that the nodes get whenever they make progress, if the timeout grows with the run. */
    private final long minExtensionNanos;

    private long deadlineNanos;

    /**
     * Starts a timeout now.
     *
     * @param usualNanos how long the timeout lasts at least
     * @param operations for how many operations the nodes get further time, if the timeout grows with the run
     * @param growsWithRun whether the timeout is longer after a long or busy run, and starts again after progress
     * @param toleratesLag whether the test tolerates nodes that are slow to answer a single request
     */
    ProgressTimeout(EventLoop loop, long usualNanos, long operations, boolean growsWithRun, boolean toleratesLag) {
        this.loop = loop;
        this.growsWithRun = growsWithRun;
        this.toleratesLag = toleratesLag;
        this.beginNanos = loop.now();
        this.minExtensionNanos = Math.max(usualNanos, operations * NANOS_PER_OPERATION);
        this.deadlineNanos = beginNanos + usualNanos;
        noteProgress();
    }

    /**
     * Moves the deadline, if the timeout grows with the run. The nodes get at least as long again as the run has taken
     * so far, because a node with exponential backoff may wait that long before its next retry.
     */
    void noteProgress() {
        if (growsWithRun) {
            long runNanos = loop.now(); // a run begins at time 0
            deadlineNanos = loop.now() + Math.max(minExtensionNanos, runNanos);
        }
    }

    boolean hasExpired() {
        return loop.now() >= deadlineNanos;
    }

    /** Returns the time from the start of the timeout to its current deadline. */
    long lengthNanos() {
        return deadlineNanos - beginNanos;
    }

    /**
     * Returns the timeout for the next single request. If lag is tolerated, that is as long as the bench has already
     * waited, because a slow node may have a full inbox.
     */
    long nextRequestTimeoutMillis(long usualMillis) {
        if (!toleratesLag) {
            return usualMillis;
        }
        long waitedMillis = TimeUnit.NANOSECONDS.toMillis(loop.now() - beginNanos);
        return Math.max(usualMillis, waitedMillis);
    }
}
