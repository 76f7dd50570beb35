package bench.run.closing;

import module java.base;
import bench.net.EventLoop;

/** Decides how long the bench waits for nodes that lag after a test. */
final class ProgressTimeout {

    /** A node may go through all that it has before it sends what is missing. Level 3c allows this much per value. */
    private static final long NANOS_PER_OPERATION = TimeUnit.MILLISECONDS.toNanos(100);

    private final EventLoop loop;
    private final boolean growsWithRun;
    private final boolean mayLag;
    private final long beginNanos;
    private final long minNanos;
    private long endNanos;

    /**
     * Begins now, and lasts for at least the usual time.
     *
     * @param growsWithRun whether it lasts longer after a long run, or one with many operations
     * @param mayLag       whether the test tolerates nodes that are slow to answer a request
     */
    ProgressTimeout(EventLoop loop, long usualNanos, long operations, boolean growsWithRun, boolean mayLag) {
        this.loop = loop;
        this.growsWithRun = growsWithRun;
        this.mayLag = mayLag;
        this.beginNanos = loop.now();
        this.minNanos = Math.max(usualNanos, operations * NANOS_PER_OPERATION);
        this.endNanos = beginNanos + usualNanos;
        noteProgress();
    }

    /** Gives slow nodes at least as long again as the run has taken, which a node with exponential backoff needs. */
    void noteProgress() {
        if (growsWithRun) {
            endNanos = loop.now() + Math.max(minNanos, loop.now());
        }
    }

    boolean isOver() {
        return loop.now() >= endNanos;
    }

    /** The time from its beginning to its end. */
    long nanos() {
        return endNanos - beginNanos;
    }

    /** The timeout of the next request. A slow node gets longer and longer, because its inbox may be full. */
    long requestMillis(long usualMillis) {
        return mayLag ? Math.max(usualMillis, TimeUnit.NANOSECONDS.toMillis(loop.now() - beginNanos)) : usualMillis;
    }
}
