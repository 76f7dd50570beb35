package bench.node.stack;

import module java.base;
import bench.finding.Frame;
import bench.history.Cause;

/**
 * Receives the stacks of one node. Recording them must not change what the node does: the bench names a line only if
 * a run with stacks has the same journal as the run without.
 */
public interface StackListener {

    /**
     * Reports a write to stdout, at any time before the node is killed. The bytes may be part of a line or several
     * lines. A line gets the stacks of the write that starts it.
     *
     * @param stack  the stack of the writing thread
     * @param origin where the thread got its work: the stack of whoever queued it, followed by the statement that
     *               started the thread. Either part may be missing
     */
    void wrote(byte[] bytes, List<Frame> stack, List<Frame> origin);

    /** Reports where the thread of the next write has last waited, or where its timer was set. A process may do so. */
    default void wokeAt(List<Frame> stack) {}

    /**
     * Reports all threads of the node, from within {@link bench.net.Node#kill}. Usually they all wait. If the node is
     * stuck in a loop, {@code kill} is called by another thread during the node's turn.
     */
    void threadsAtEnd(List<ThreadState> threads);

    /** Reports that a node in this JVM reads its messages with lines of its own, and not through the helper. */
    default void readsInOwnLoop() {}

    /** What takes the lines that the node executes at the moment. */
    LineListener lines();

    /** What has woken the node for its current turn. */
    Cause cause();

    /** Reports a stall, some time after its end. */
    void stalled(Stall stall);
}
