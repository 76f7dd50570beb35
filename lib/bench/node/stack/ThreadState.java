package bench.node.stack;

import module java.base;
import bench.finding.Frame;
import bench.history.Cause;

/**
 * What one thread, goroutine or waiting handler of a node is doing when the node is killed. The explanation of an
 * unanswered request uses this to show where the node is stuck.
 *
 * @param stack where the thread stands, innermost frame first
 * @param holder who holds the lock that the thread waits for; empty if it waits for no lock, or the holder is not known
 * @param origin the message or timer that the thread works for, or that the node was handling when it started the
 *     thread
 */
public record ThreadState(Kind kind, List<Frame> stack, Optional<LockHolder> holder, Cause origin) {

    /** What the thread waits for, if anything. */
    public enum Kind {
        /** Waits for a mutex. */
        LOCK,
        /** Waits to put something into a channel or queue. */
        PUT,
        /** Waits to take something from a channel or queue, or in a {@code select}. */
        TAKE,
        /** Waits for time to pass. */
        SLEEP,
        /** Waits for a line on stdin. */
        INPUT,
        /** Waits for anything else, such as a reply, a condition or another thread. */
        WAIT,
        /** Computes. */
        RUNNING
    }

    /**
     * The thread that holds a lock.
     *
     * @param lockedAt the holder's stack when it took the lock
     * @param waitsAt the holder's stack now; empty if it has ended
     */
    public record LockHolder(List<Frame> lockedAt, List<Frame> waitsAt, Status status) {

        /** What has become of the holder. */
        public enum Status {
            /** The holder is the waiting thread itself. */
            SAME_THREAD,
            /** The holder is another thread that is still alive. */
            ALIVE,
            /** The holder has ended without releasing the lock. */
            ENDED
        }
    }

    /** Creates a state with no lock holder and an unknown origin. */
    public ThreadState(Kind kind, List<Frame> stack) {
        this(kind, stack, Optional.empty(), Cause.UNKNOWN);
    }
}
