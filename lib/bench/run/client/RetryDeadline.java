package bench.run.client;

import module java.base;
import bench.net.EventLoop;
import bench.run.RunRules;

/**
 * The time until which the bench keeps asking nodes that do not serve a request, or lag. A deadline is either fixed, or
 * it grows with the length of the run and starts again whenever the nodes make progress.
 */
public final class RetryDeadline {

    /** The pause between two attempts, in which a cluster can get on with an election or a backlog. */
    public static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** How long a simulated node gets to serve a request after all faults: twice a lease or a backoff of one minute. */
    public static final long RECOVERY_NANOS = TimeUnit.SECONDS.toNanos(120);

    /** A node may go through all its values before it sends the missing ones. Level 3c allows this much per value. */
    private static final long NANOS_PER_OPERATION = TimeUnit.MILLISECONDS.toNanos(100);

    private enum Kind {
        FIXED,
        GROWING,
        /** Single requests get more time, too. */
        GROWING_WITH_REQUESTS
    }

    private final EventLoop loop;
    private final Kind kind;
    private final long beginNanos;

    /** The least time that the nodes get: once if the deadline is fixed, and otherwise after each progress. */
    private final long minNanos;

    private long endNanos;

    private RetryDeadline(EventLoop loop, Kind kind, long minNanos) {
        this.loop = loop;
        this.kind = kind;
        this.beginNanos = loop.now();
        this.minNanos = minNanos;
        this.endNanos = beginNanos + minNanos;
        noteProgress();
    }

    /** Returns a deadline that is this far from now. */
    public static RetryDeadline fixed(EventLoop loop, long nanos) {
        return new RetryDeadline(loop, Kind.FIXED, nanos);
    }

    /**
     * Returns a deadline that is at least {@code usualNanos} from now, and further after a long or busy run.
     *
     * @param operations for how many operations the nodes get time
     */
    public static RetryDeadline growing(EventLoop loop, long usualNanos, long operations, RunRules rules) {
        Kind kind = rules.waitsForSlowNodes() ? Kind.GROWING_WITH_REQUESTS : Kind.GROWING;
        return new RetryDeadline(loop, kind, Math.max(usualNanos, operations * NANOS_PER_OPERATION));
    }

    /**
     * Repeats an attempt, with pauses, until its result is a success or the time is up. Returns the last result. The
     * last attempt begins after the deadline, so that a node which recovers just in time is still asked.
     */
    public <T> T retryUntil(Predicate<T> isSuccess, Supplier<T> attempt) {
        while (true) {
            boolean isLast = hasExpired();
            T result = attempt.get();
            if (isSuccess.test(result) || isLast) {
                return result;
            }
            loop.sleep(PAUSE_NANOS);
        }
    }

    /**
     * Moves the deadline, unless it is fixed. The nodes get at least as long again as the run has taken so far, because
     * a node with exponential backoff may wait that long before its next retry.
     */
    public void noteProgress() {
        if (kind != Kind.FIXED) {
            long runNanos = loop.now(); // a run begins at time 0
            endNanos = loop.now() + Math.max(minNanos, runNanos);
        }
    }

    public boolean hasExpired() {
        return loop.now() >= endNanos;
    }

    /** Returns the time from the creation of the deadline to its current end. */
    public long lengthNanos() {
        return endNanos - beginNanos;
    }

    /**
     * Returns the timeout for the next single request. If the test waits for slow nodes, that is as long as the bench
     * has already waited, because a slow node may have a full inbox.
     */
    public long requestTimeoutMillis(long usualMillis) {
        if (kind != Kind.GROWING_WITH_REQUESTS) {
            return usualMillis;
        }
        return Math.max(usualMillis, TimeUnit.NANOSECONDS.toMillis(loop.now() - beginNanos));
    }
}
