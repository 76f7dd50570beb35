package bench.node.external;

import module java.base;
import bench.base.os.CpuActivityProbe;
import bench.finding.NodeError;
import bench.finding.NodeError.Type;
import bench.net.EventLoop;
import bench.net.Message;
import bench.net.Service;
import bench.node.NodeFailure;
import bench.node.SimulationAbortedException;

/**
 * Notices a program with which the simulation hardly gets on, because it sends or computes without end. In real time,
 * computing slows such nodes down.
 */
final class LivelockGuard {

    private static final int MAX_MESSAGES_A_SECOND = 3_000;

    /**
     * Messages for each request that do not count. Fly.io allows no more. They may come much later, as when a node
     * sends everything again after a partition.
     */
    private static final int MESSAGES_FOR_A_REQUEST = 30;

    private static final long SECOND_NANOS = 1_000_000_000;

    private final String node;
    private final EventLoop loop;
    private final Duration patience;
    private long messagesSinceNanos;

    /** Below 0 while requests have paid for more messages than have come. */
    private long messages;

    private long turnsSinceNanos;
    private long lookedNanos = System.nanoTime();

    /** The program's processor time, soon after the second began; null until somebody looks. */
    private Duration computed;

    LivelockGuard(String node, EventLoop loop, Duration patience) {
        this.patience = patience;
        this.node = node;
        this.loop = loop;
    }

    private SimulationAbortedException overload(NodeError nodeError) {
        return new SimulationAbortedException(new NodeFailure(NodeFailure.Kind.OVERLOAD, node, nodeError));
    }

    /** Counts what the node gets from others within a second of the simulation. */
    void note(Message message) {
        if (message.involvesClient()) {
            messages -= MESSAGES_FOR_A_REQUEST;
            return;
        }
        if (Service.NAMES.contains(message.src())) {
            return;
        }
        if (loop.now() >= messagesSinceNanos + SECOND_NANOS) {
            messagesSinceNanos = loop.now();
            messages = Math.min(0, messages);
        }
        if (++messages > MAX_MESSAGES_A_SECOND) {
            throw overload(Type.MESSAGE_RATE.with(MAX_MESSAGES_A_SECOND));
        }
    }

    /**
     * Looks how much the program has computed within a second of the simulation. It may wait now and then, as Go does
     * when it collects garbage.
     */
    void noteTurn(Supplier<ProcessHandle> program) {
        long real = System.nanoTime();
        if (loop.now() >= turnsSinceNanos + SECOND_NANOS) {
            turnsSinceNanos = loop.now();
            lookedNanos = real;
            computed = null;
        } else if (real >= lookedNanos + SECOND_NANOS) { // to look takes a while, and most seconds take less
            lookedNanos = real;
            Duration now = new CpuActivityProbe().processorTime(program.get());
            computed = computed == null ? now : computed;
            if (now.minus(computed).compareTo(patience) >= 0) {
                throw overload(Type.BUSY_SECOND.with(patience.toSeconds()));
            }
        }
    }
}
