package bench.node.stack;

import module java.base;
import bench.finding.Frame;
import bench.history.Cause;

/**
 * A period in which the simulator has held up a thread or a goroutine, so that others could overtake it.
 *
 * @param beginNanos when the stall began, in virtual time
 * @param endNanos when the thread continued
 * @param origin for a thread, the message or timer that it works for; for a goroutine, the one that the node was
 *     handling when it started the goroutine
 * @param stack where the thread stood, innermost frame first
 */
public record Stall(String node, long beginNanos, long endNanos, Cause origin, List<Frame> stack) {

    /** Returns a copy with another stack. */
    public Stall withStack(List<Frame> otherStack) {
        return new Stall(node, beginNanos, endNanos, origin, otherStack);
    }
}
