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
 * Aborts a simulation in which a node gets so many messages, or computes so much, that virtual time hardly advances.
 *
 * <p>In real time, the cost of computing slows such nodes down. In virtual time computing is free, so two nodes that
 * answer each other without end could keep the simulator busy for minutes with one simulated second. The guard
 * therefore limits both the messages and the processor time of one node per second of virtual time.
 */
final class LivelockGuard {

    /** The limit on messages from other nodes per second of virtual time. More would take the simulator minutes. */
    private static final int MAX_MESSAGES_PER_SECOND = 3_000;

    /**
     * Each client request exempts this many messages from the limit, which is the most that Fly.io's challenges allow
     * per operation. The credit does not expire, because the messages may come much later, as when a node sends
     * everything again after a partition.
     */
    private static final int CREDIT_PER_REQUEST = 30;

    private static final long SECOND_NANOS = 1_000_000_000;

    private final String nodeId;
    private final EventLoop loop;
    private final Duration maxCpuTimePerSecond;

    /** The virtual time at which the current one-second window for counting messages began. */
    private long messageWindowStartNanos;

    /** The messages in the current window, minus the credit for requests. A negative value is unused credit. */
    private long messageBalance;

    /** The virtual time at which the current one-second window for measuring processor time began. */
    private long cpuWindowStartNanos;

    /** The real time of the last sample of the processor time, or of the window's start if that is later. */
    private long lastSampleRealNanos = System.nanoTime();

    /** The processor time that the process had used at the window's first sample; null before that sample. */
    private Duration firstCpuSample;

    LivelockGuard(String nodeId, EventLoop loop, Duration maxCpuTimePerSecond) {
        this.nodeId = nodeId;
        this.loop = loop;
        this.maxCpuTimePerSecond = maxCpuTimePerSecond;
    }

    /**
     * Counts a message that the node receives. Replies from services, such as a key-value store, do not count.
     *
     * @throws SimulationAbortedException if the node gets too many messages from other nodes
     */
    void countMessage(Message message) {
        if (message.involvesClient()) {
            messageBalance -= CREDIT_PER_REQUEST;
            return;
        }
        if (Service.NAMES.contains(message.src())) {
            return;
        }

        if (loop.now() >= messageWindowStartNanos + SECOND_NANOS) {
            messageWindowStartNanos = loop.now();
            messageBalance = Math.min(0, messageBalance); // keeps only the unused credit
        }
        messageBalance++;
        if (messageBalance > MAX_MESSAGES_PER_SECOND) {
            throw overloadException(Type.MESSAGE_RATE.with(MAX_MESSAGES_PER_SECOND));
        }
    }

    /**
     * Checks, before a turn of the node, how much processor time it has used in the current second of virtual time.
     * This detects a busy loop that ends its turn now and then, as Go does when it collects garbage.
     *
     * @throws SimulationAbortedException if the node has used too much
     */
    void checkCpuTime(Supplier<ProcessHandle> process) {
        long realNanos = System.nanoTime();
        if (loop.now() >= cpuWindowStartNanos + SECOND_NANOS) {
            cpuWindowStartNanos = loop.now();
            lastSampleRealNanos = realNanos;
            firstCpuSample = null;
            return;
        }

        // A sample is slow, so there is at most one per real second. Most windows end before their first sample.
        if (realNanos < lastSampleRealNanos + SECOND_NANOS) {
            return;
        }
        lastSampleRealNanos = realNanos;
        Duration sample = new CpuActivityProbe().processorTime(process.get());
        if (firstCpuSample == null) {
            firstCpuSample = sample;
        }

        Duration usedInWindow = sample.minus(firstCpuSample);
        if (usedInWindow.compareTo(maxCpuTimePerSecond) >= 0) {
            throw overloadException(Type.BUSY_SECOND.with(maxCpuTimePerSecond.toSeconds()));
        }
    }

    private SimulationAbortedException overloadException(NodeError nodeError) {
        return new SimulationAbortedException(new NodeFailure(NodeFailure.Kind.OVERLOAD, nodeId, nodeError));
    }
}
