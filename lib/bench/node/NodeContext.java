package bench.node;

import module java.base;
import bench.net.EventLoop;
import bench.net.Node;
import bench.net.nemesis.Fates.Dice;
import bench.node.stack.StackListener;

/**
 * Everything that the simulation gives one node when it starts: its name, time, output, random numbers and disk.
 *
 * @param id           the node's name, such as {@code n1}
 * @param output       receives the lines that the node prints on stdout
 * @param log          receives the node's log, one line at a time
 * @param random       the source of all random numbers that the node draws
 * @param disk         returns the node's folder, and creates it unless an earlier start of the node has
 * @param stuckTimeout the timeout, in real time, for a node that computes without ever waiting
 * @param stacks       where the node reports its stack traces; empty except in the replay of a failure
 */
public record NodeContext(
        EventLoop loop,
        String id,
        Node.Output output,
        Consumer<String> log,
        Dice random,
        Supplier<Path> disk,
        LocalFaults faults,
        Duration stuckTimeout,
        Optional<StackListener> stacks) {

    /**
     * The faults that happen inside a node, so that its host has to carry them out.
     *
     * @param allowsStalls      whether the node's threads or goroutines may stall, as under {@code --stress}
     * @param hasBulkInput      whether one read of stdin may return several messages, as under {@code --bulk-input}
     * @param wallClockLagNanos returns how far the node's wall clock is currently behind, in nanoseconds
     * @param lossyDisk         where the node reports its syncs; empty unless its kills are power failures
     */
    public record LocalFaults(
            boolean allowsStalls, boolean hasBulkInput, LongSupplier wallClockLagNanos, Optional<LossyDisk> lossyDisk) {
        LocalFaults withoutStalls() {
            return new LocalFaults(false, hasBulkInput, wallClockLagNanos, lossyDisk);
        }
    }

    public NodeContext with(Node.Output newOutput) {
        return new NodeContext(loop, id, newOutput, log, random, disk, faults, stuckTimeout, stacks);
    }

    public NodeContext with(Dice newRandom) {
        return new NodeContext(loop, id, output, log, newRandom, disk, faults, stuckTimeout, stacks);
    }

    public NodeContext with(StackListener listener) {
        return new NodeContext(loop, id, output, log, random, disk, faults, stuckTimeout, Optional.of(listener));
    }

    public NodeContext withoutStalls() {
        return new NodeContext(loop, id, output, log, random, disk, faults.withoutStalls(), stuckTimeout, stacks);
    }
}
