package bench.node.stack;

import bench.finding.Frame;

/**
 * Receives the source lines that a node executes in the replay of a failure, and what those lines do. Its methods are
 * called while the node runs, or right when it has begun to wait.
 *
 * <p>A Go node reports only {@link #executes}. The other events come from Java nodes that run in-process.
 */
public interface LineListener {
    /** Ignores all events. */
    LineListener NONE = new LineListener() {};

    /** Reports that the node executes this line. */
    default void executes(Frame line) {}

    /** Reports that this line chooses between branches, as an {@code if} does. The head of a loop is not reported. */
    default void branches(Frame line) {}

    /**
     * Reports that the node's state may have changed: this line has assigned a field or an array element, or a call in
     * it has returned.
     */
    default void acted(Frame line) {}

    /** Reports that the program, or a future on its behalf, has caught an exception. */
    default void caught(Throwable exception) {}

    /**
     * Reports that the bench reads the running thread's stack. Reading a stack takes as long as reporting hundreds of
     * lines, so a listener that limits its work should count it.
     */
    default void readsStack() {}

    /** Reports that the running task sets a timer. */
    default void setsTimer() {}

    /** Reports that this line cancels a timer. */
    default void cancels(Task timer, Frame line) {}

    /** Reports that the task which has executed the preceding lines now waits. */
    default void waits(Wait wait) {}

    /** Reports that this line has written a text to the node's log. */
    default void logged(String text, Frame line) {}
}
