package bench.node.stack;

import module java.base;
import bench.finding.Frame;

/**
 * What a {@link Task} waits for, and where.
 *
 * @param call what the program has called, such as {@code node.sleep}
 */
public record Wait(String call, Target target, List<Frame> stack) {

    public sealed interface Target {}

    /** The reply to the last message that the task has sent. */
    public record Reply(String from) implements Target {}

    /**
     * @param holder   the number of the task that has it
     * @param lockedAt where that took it; empty if that is not known
     */
    public record Lock(String name, long holder, List<Frame> lockedAt) implements Target {}

    /** Time in which no other task of the node runs. */
    public record BlockingSleep(long nanos) implements Target {}

    /** The end of all tasks that this one has made. */
    public record Children() implements Target {}

    /** The end of a {@link Stall}. */
    public record Stalled() implements Target {}

    /** Time, or a condition. */
    public record Other() implements Target {}

    public boolean isStall() {
        return target instanceof Stalled;
    }

    public Wait withStacks(UnaryOperator<List<Frame>> change) {
        return new Wait(
                call,
                target instanceof Lock lock ? new Lock(lock.name, lock.holder, change.apply(lock.lockedAt)) : target,
                change.apply(stack));
    }
}
