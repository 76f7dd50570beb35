package bench.node.stack;

import module java.base;
import bench.finding.Frame;
import bench.history.Cause;

/**
 * Receives the stack traces of one node in the replay of a failure, so that the explanation can name source lines.
 *
 * <p>Recording stacks must not change what the node does. The bench names a line only if the run with stacks has the
 * same journal as the original run without them.
 */
public interface StackListener {

    /** Ignores all reports. */
    StackListener NONE = new StackListener() {};

    /**
     * Reports a write to stdout, at any time before the node is killed. The bytes may be part of a line, or several
     * lines. A line gets the stacks of the write that starts it.
     *
     * @param stack the stack of the writing thread
     * @param origin where the thread got its work: the stack of whoever queued the work, followed by the statement that
     *     started the thread. Either part may be missing
     */
    default void wrote(byte[] bytes, List<Frame> stack, List<Frame> origin) {}

    /**
     * Reports where the thread that makes the next write has last waited, or where its timer was set. This report is
     * optional, and comes only from nodes that run as processes.
     */
    default void wokeAt(List<Frame> stack) {}

    /**
     * Reports all threads of the node, from within {@link bench.net.Node#kill}. Usually they all wait. If the node is
     * stuck in a loop, another thread calls {@code kill} while the node is still running.
     */
    default void threadsAtEnd(List<ThreadState> threads) {}

    /** Reports that an in-process node reads its messages in a loop of its own, and not through the helper. */
    default void readsInOwnLoop() {}

    /** Returns the listener for the lines that the node is executing now. It changes during a run. */
    default LineListener lines() {
        return LineListener.NONE;
    }

    /** Returns the message or timer that has woken the node for what it is doing now. */
    default Cause cause() {
        return Cause.UNKNOWN;
    }

    /** Reports the stall of a goroutine, when that goroutine goes on, or else when the node ends. */
    default void stalled(Stall stall) {}
}
