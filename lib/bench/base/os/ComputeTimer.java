package bench.base.os;

import module java.base;
import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * Estimates for how long the current thread has been computing. Java does not know the processor time of a virtual
 * thread. So this counts real time, but only as far as the whole JVM has used a processor meanwhile. A busy machine, or
 * a stop in a debugger, then adds little.
 */
public final class ComputeTimer {

    /** Asking for the processor time is slow, and a short computation need never do it. */
    private static final long SAMPLE_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private long sampledAtNanos = System.nanoTime();

    /** The JVM's processor time at the last sample; empty before the first. */
    private OptionalLong processorNanos = OptionalLong.empty();

    private long elapsedNanos;

    /** Returns the time since this timer was made. Call it often, because the time before the first call is lost. */
    public Duration elapsed() {
        long realNanos = System.nanoTime() - sampledAtNanos;
        if (realNanos >= SAMPLE_INTERVAL_NANOS) {
            long nowNanos = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
            elapsedNanos += Math.min(realNanos, nowNanos - processorNanos.orElse(nowNanos));
            processorNanos = OptionalLong.of(nowNanos);
            sampledAtNanos += realNanos;
        }
        return Duration.ofNanos(elapsedNanos);
    }
}
