package bench.node.stack;

import module java.base;
import bench.finding.Frame;
import bench.history.Cause;

/**
 * A unit of work in a node that can run, wait and continue: a message handler, a timer's action, or a thread.
 *
 * @param number identifies the task among those since the node's last start
 * @param parent the number of the task that has created it, or 0 if none has
 * @param origin what the task works for: a message, a timer, or the node's start. A task that is to run at once, as
 *     those of {@code node.together} are, has the origin of its parent
 * @param setAt the stack that set the task's timer. Empty if the task has no timer, or if this is no replay
 */
public record Task(long number, long parent, Cause origin, List<Frame> setAt) {

    /** Stands for all the work of a node that does not report its tasks. */
    public static final Task UNKNOWN = new Task(0, 0, Cause.UNKNOWN, List.of());

    /** Returns a copy with another stack as {@link #setAt}. */
    public Task withSetAt(List<Frame> otherStack) {
        return new Task(number, parent, origin, otherStack);
    }
}
