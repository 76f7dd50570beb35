package bench.node.stack;

import module java.base;
import bench.finding.Frame;

/**
 * A time in which the simulator has held up a goroutine.
 *
 * @param startedNanos when the goroutine was started
 */
public record Stall(String node, long beginNanos, long endNanos, long startedNanos, List<Frame> stack) {

    public Stall with(List<Frame> otherStack) {
        return new Stall(node, beginNanos, endNanos, startedNanos, otherStack);
    }
}
