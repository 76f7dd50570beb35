package bench.node.stack;

import module java.base;
import bench.finding.Frame;

/**
 * What a {@link Task} of a node waits for, and where in the source it waits.
 *
 * @param call what the program has called to wait, such as {@code node.sleep} or {@code Thread.join}
 * @param stack the task's stack, innermost frame first
 */
public record Wait(String call, Target target, List<Frame> stack) {

    /** What a task can wait for. */
    public sealed interface Target {}

    /**
     * The reply to the last message that the task has sent.
     *
     * @param from the node or service that should reply
     */
    public record Reply(String from) implements Target {}

    /**
     * A lock that is held by a task.
     *
     * @param name how a trace shows the lock: its key, or its class in parentheses
     * @param holder the number of the task that holds the lock, or -1 if that is not known
     * @param lockedAt the stack at which the holder took the lock; empty if that is not known
     */
    public record Lock(String name, long holder, List<Frame> lockedAt) implements Target {}

    /** The end of a sleep that blocks the whole node, so that none of its other tasks runs meanwhile. */
    public record BlockingSleep(long nanos) implements Target {}

    /** The end of all tasks that the waiting task has created. */
    public record Children() implements Target {}

    /** The end of a {@link Stall}. */
    public record Stalled() implements Target {}

    /** Anything else, such as a point in time or a condition. */
    public record Other() implements Target {}

    /** Whether the simulator holds the task up, as opposed to the task waiting for something itself. */
    public boolean isStall() {
        return target instanceof Stalled;
    }

    /** Returns a copy in which a function has been applied to the task's stack, and to that of a lock's holder. */
    public Wait withStacks(UnaryOperator<List<Frame>> change) {
        Target newTarget = target;
        if (target instanceof Lock lock) {
            newTarget = new Lock(lock.name, lock.holder, change.apply(lock.lockedAt));
        }
        return new Wait(call, newTarget, change.apply(stack));
    }
}
