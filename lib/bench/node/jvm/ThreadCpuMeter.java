package bench.node.jvm;

import module java.base;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;

/**
 * Measures the CPU time of an in-process node by sampling its running thread, so that an endless loop can be told from
 * a slow machine.
 *
 * <p>The JVM reports CPU time only for platform threads. So a virtual thread is charged the time that its carrier
 * thread has used between two samples, if both samples found it on that carrier. A thread that computes without a break
 * stays on its carrier, and a thread that waits for a carrier is charged nothing.
 */
public final class ThreadCpuMeter {

    /** Null if the last call of {@link #sample} had no thread to measure. */
    private Sample previous;

    private Duration total = Duration.ZERO;

    /**
     * @param carrierId    the id of the thread's carrier, or its own id if it is a platform thread
     * @param carrierNanos the CPU time that the carrier has used since it started
     */
    private record Sample(Thread thread, long carrierId, long carrierNanos) {

        boolean hasSameThreadAndCarrier(Sample other) {
            return thread == other.thread && carrierId == other.carrierId;
        }
    }

    /**
     * Takes a sample, and returns the total CPU time so far.
     *
     * @param running the node's running thread, or empty if all its threads wait
     */
    public Duration sample(Optional<Thread> running) {
        Sample current = running.flatMap(ThreadCpuMeter::measure).orElse(null);
        if (current != null && previous != null && current.hasSameThreadAndCarrier(previous)) {
            total = total.plusNanos(current.carrierNanos - previous.carrierNanos);
        }
        previous = current;
        return total;
    }

    private static Optional<Sample> measure(Thread thread) {
        ThreadMXBean jvm = ManagementFactory.getThreadMXBean();
        OptionalLong carrierId = thread.isVirtual() ? findCarrier(thread, jvm) : OptionalLong.of(thread.threadId());
        if (carrierId.isEmpty()) {
            return Optional.empty();
        }
        long nanos = jvm.getThreadCpuTime(carrierId.getAsLong());
        if (nanos < 0) {
            return Optional.empty(); // The carrier has ended.
        }
        return Optional.of(new Sample(thread, carrierId.getAsLong(), nanos));
    }

    /** Returns the id of a virtual thread's carrier, or empty if the thread is not mounted on one. */
    private static OptionalLong findCarrier(Thread virtual, ThreadMXBean jvm) {
        for (ThreadInfo candidate : jvm.getThreadInfo(jvm.getAllThreadIds())) {
            if (candidate != null && isCarrierOf(virtual, candidate)) { // null for a thread that has just ended
                return OptionalLong.of(candidate.getThreadId());
            }
        }
        return OptionalLong.empty();
    }

    /**
     * Whether a platform thread is the carrier of a virtual thread. No API says so directly. But the JVM reports a
     * carrier as waiting for a lock, with the mounted virtual thread as both the lock object and its owner.
     */
    private static boolean isCarrierOf(Thread virtual, ThreadInfo candidate) {
        return candidate.getLockOwnerId() == virtual.threadId()
                && candidate.getLockInfo().getClassName().equals(virtual.getClass().getName());
    }
}
