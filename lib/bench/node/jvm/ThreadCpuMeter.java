package bench.node.jvm;

import module java.base;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;

/**
 * Adds up the processor time of a script's running thread from samples. The JVM measures only platform threads, so a
 * virtual thread is charged what its carrier has used between two samples that both found it there. A thread that
 * computes without a break stays on its carrier, and one that waits for a carrier is charged nothing.
 */
public final class ThreadCpuMeter {

    private Sample last;
    private Duration total = Duration.ZERO;

    /** @param nanos the processor time of the carrier */
    private record Sample(Thread thread, long carrierId, long nanos) {}

    /** Takes a sample, and returns the total so far. The thread is empty if none of the script's is running. */
    public Duration sample(Optional<Thread> running) {
        Sample now = running.flatMap(ThreadCpuMeter::measure).orElse(null);
        if (now != null && last != null && now.thread == last.thread && now.carrierId == last.carrierId) {
            total = total.plusNanos(now.nanos - last.nanos);
        }
        last = now;
        return total;
    }

    private static Optional<Sample> measure(Thread thread) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        Optional<Long> carrierId = thread.isVirtual() ? carrierId(thread, threads) : Optional.of(thread.threadId());
        return carrierId
                .map(id -> new Sample(thread, id, threads.getThreadCpuTime(id)))
                .filter(sample -> sample.nanos >= 0); // negative if the thread has ended
    }

    /** The JVM reports a carrier as waiting for a lock that is, and is owned by, the virtual thread that it runs. */
    private static Optional<Long> carrierId(Thread virtual, ThreadMXBean threads) {
        return Stream.of(threads.getThreadInfo(threads.getAllThreadIds()))
                .filter(Objects::nonNull)
                .filter(info ->
                        info.getLockOwnerId() == virtual.threadId()
                                && info.getLockInfo().getClassName().equals(virtual.getClass().getName()))
                .map(ThreadInfo::getThreadId)
                .findFirst();
    }
}
