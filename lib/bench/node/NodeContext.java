package bench.node;

import module java.base;
import bench.net.EventLoop;
import bench.net.Node;
import bench.net.nemesis.Fates.Dice;
import bench.node.stack.StackListener;

/**
 * What the simulation gives one node: the event loop, its name, its output, its random numbers and its disk.
 *
 * @param log      takes what the node logs or prints, one line at a time
 * @param disk     makes the node's folder, unless it is there since an earlier start of the node
 * @param wallLag  how far the node's wall clock is behind at the moment, in nanoseconds
 * @param stalls   whether goroutines may stall, as under {@code --stress}
 * @param patience how long the node may compute without a break
 * @param stacks   where the node reports its stacks; empty, except in the replay of a failure
 * @param lossyDisk where it reports its syncs; empty unless its kills are power failures
 */
public record NodeContext(
        EventLoop loop,
        String id,
        Node.Output output,
        Consumer<String> log,
        Dice random,
        Supplier<Path> disk,
        LongSupplier wallLag,
        boolean stalls,
        Duration patience,
        Optional<StackListener> stacks,
        Optional<LossyDisk> lossyDisk) {

    public NodeContext(
            EventLoop loop,
            String id,
            Node.Output output,
            Consumer<String> log,
            Dice random,
            Supplier<Path> disk,
            LongSupplier wallLag,
            boolean stalls,
            Duration patience) {
        this(loop, id, output, log, random, disk, wallLag, stalls, patience, Optional.empty(), Optional.empty());
    }

    public NodeContext with(Node.Output other) {
        return new NodeContext(loop, id, other, log, random, disk, wallLag, stalls, patience, stacks, lossyDisk);
    }

    public NodeContext with(Dice other) {
        return new NodeContext(loop, id, output, log, other, disk, wallLag, stalls, patience, stacks, lossyDisk);
    }

    public NodeContext withoutStalls() {
        return new NodeContext(loop, id, output, log, random, disk, wallLag, false, patience, stacks, lossyDisk);
    }

    public NodeContext with(StackListener listener) {
        return new NodeContext(
                loop, id, output, log, random, disk, wallLag, stalls, patience, Optional.of(listener), lossyDisk);
    }

    public NodeContext with(LossyDisk lossy) {
        return new NodeContext(
                loop, id, output, log, random, disk, wallLag, stalls, patience, stacks, Optional.of(lossy));
    }
}
