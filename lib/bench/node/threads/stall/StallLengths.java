package bench.node.threads.stall;

import bench.node.threads.Fiber;
import bench.node.threads.ThreadedNode;

/**
 * Chooses how long a thread stalls, once {@link PctStrategy} has chosen where. The caller's hash is the only source of
 * randomness.
 */
final class StallLengths {
    /**
     * The maximum length of a long stall. A timer and a request rarely come close together, so for a race between them,
     * one has to be held up until the other comes.
     */
    static final long LONG_STALL_NANOS = 20_000_000;

    /** One in this many stalls for a message lasts until the node's next timer has run. */
    private static final int UNTIL_TIMER_ODDS = 3;

    private final ThreadedNode node;

    /** The maximum length of a short stall. */
    private final long shortStallNanos;

    StallLengths(ThreadedNode node, long shortStallNanos) {
        this.node = node;
        this.shortStallNanos = shortStallNanos;
    }

    /** Returns the length of a stall in a timer's work: between half and all of a long stall. */
    static long forTimer(long lengthHash) {
        return LONG_STALL_NANOS - lengthHash % (LONG_STALL_NANOS / 2);
    }

    /**
     * Returns the length of a stall in the work for a message, or 0 if a stall would be useless. Most stalls are short.
     * Some are extended until another thread, usually that of a timer, has had its turn.
     */
    long forMessage(Fiber fiber, long lengthHash) {
        // The remainder and the quotient of the hash serve as two independent random numbers.
        boolean wantsExtension = lengthHash % UNTIL_TIMER_ODDS == 0;
        long shortNanos = 1 + (lengthHash / UNTIL_TIMER_ODDS) % shortStallNanos;

        long nanosUntilOtherThread = Math.max(0, node.scheduler.nextTurnNanos() - node.now());
        // No request comes in while the reader of stdin stalls, so only an extended stall lets another thread run.
        if (node.streams.stdin.isLastReader(fiber)) {
            return canExtend(shortNanos, nanosUntilOtherThread) ? nanosUntilOtherThread + shortNanos : 0;
        }
        if (wantsExtension && canExtend(shortNanos, nanosUntilOtherThread)) {
            return nanosUntilOtherThread + shortNanos;
        }
        return shortNanos;
    }

    /** Whether the extended stall would be no longer than a long one, and no other thread is stalled already. */
    private boolean canExtend(long shortNanos, long extensionNanos) {
        return extensionNanos <= LONG_STALL_NANOS - shortNanos && !node.scheduler.hasStalledThread();
    }
}
