package bench.node.stack;

import bench.finding.Frame;

/** Is told which lines of its source a node executes. It is called during the node's turn, or right at its end. */
public interface LineListener {
    LineListener NONE = new LineListener() {};

    default void executes(Frame line) {}

    /** The line decides between branches, and is not the head of a loop. Only scripts report this, and what follows. */
    default void branches(Frame line) {}

    /** The line has assigned a field or an element, or a call in it has returned. So the state may have changed. */
    default void acted(Frame line) {}

    default void caught(Throwable exception) {}

    /** The bench reads the stack of the running thread, which costs as much as hundreds of lines. */
    default void readsStack() {}

    default void setsTimer() {}

    default void cancels(Task timer, Frame line) {}

    /** The task that has executed the lines stops here for now. */
    default void waits(Wait wait) {}

    default void logged(String text, Frame line) {}
}
