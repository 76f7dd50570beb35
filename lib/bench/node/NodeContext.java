package bench.node;

import module java.base;
import bench.net.EventLoop;
import bench.net.Node;
import bench.net.nemesis.Fates.Dice;
import bench.node.stack.StackListener;

/**
 * Everything that the simulation gives one node when it starts: its name, time, output, random numbers and disk.
 *
 * @param id        the node's name, such as {@code n1}
 * @param output    receives the lines that the node prints on stdout
 * @param log       receives the node's log, one line at a time
 * @param random    the source of all random numbers that the node draws
 * @param disk      returns the node's folder, and creates it unless an earlier start of the node has
 * @param wallClockLagNanos returns how far the node's wall clock is currently behind, in nanoseconds
 * @param allowsStalls whether the node's threads or goroutines may stall, as under {@code --stress}
 * @param hasBulkInput whether one read of stdin may return several messages, as under {@code --bulk-input}
 * @param stuckTimeout  the timeout, in real time, for a node that computes without ever waiting
 * @param stacks    where the node reports its stack traces; empty except in the replay of a failure
 * @param lossyDisk where the node reports its syncs; empty unless its kills are power failures
 */
public record NodeContext(
        EventLoop loop,
        String id,
        Node.Output output,
        Consumer<String> log,
        Dice random,
        Supplier<Path> disk,
        LongSupplier wallClockLagNanos,
        boolean allowsStalls,
        boolean hasBulkInput,
        Duration stuckTimeout,
        Optional<StackListener> stacks,
        Optional<LossyDisk> lossyDisk) {

    /** Creates the context of a node that has no bulk input, and reports neither stack traces nor syncs. */
    public NodeContext(
            EventLoop loop,
            String id,
            Node.Output output,
            Consumer<String> log,
            Dice random,
            Supplier<Path> disk,
            LongSupplier wallClockLagNanos,
            boolean allowsStalls,
            Duration stuckTimeout) {
        this(
                loop,
                id,
                output,
                log,
                random,
                disk,
                wallClockLagNanos,
                allowsStalls,
                /* hasBulkInput= */ false,
                stuckTimeout,
                Optional.empty(),
                Optional.empty());
    }

    public NodeContext with(Node.Output newOutput) {
        return new NodeContext(
                loop,
                id,
                newOutput,
                log,
                random,
                disk,
                wallClockLagNanos,
                allowsStalls,
                hasBulkInput,
                stuckTimeout,
                stacks,
                lossyDisk);
    }

    public NodeContext with(Dice newRandom) {
        return new NodeContext(
                loop,
                id,
                output,
                log,
                newRandom,
                disk,
                wallClockLagNanos,
                allowsStalls,
                hasBulkInput,
                stuckTimeout,
                stacks,
                lossyDisk);
    }

    public NodeContext withoutStalls() {
        return new NodeContext(
                loop,
                id,
                output,
                log,
                random,
                disk,
                wallClockLagNanos,
                /* allowsStalls= */ false,
                hasBulkInput,
                stuckTimeout,
                stacks,
                lossyDisk);
    }

    public NodeContext with(StackListener listener) {
        return new NodeContext(
                loop,
                id,
                output,
                log,
                random,
                disk,
                wallClockLagNanos,
                allowsStalls,
                hasBulkInput,
                stuckTimeout,
                Optional.of(listener),
                lossyDisk);
    }

    public NodeContext with(LossyDisk newLossyDisk) {
        return new NodeContext(
                loop,
                id,
                output,
                log,
                random,
                disk,
                wallClockLagNanos,
                allowsStalls,
                hasBulkInput,
                stuckTimeout,
                stacks,
                Optional.of(newLossyDisk));
    }
}
