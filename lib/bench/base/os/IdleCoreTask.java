package bench.base.os;

import module java.base;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * Does work ahead of time, on cores that would otherwise be idle. It may never begin, and closing it interrupts it. So
 * the caller must do whatever is left of the work, and no result may depend on how much that is.
 */
public final class IdleCoreTask implements AutoCloseable {
    /** Long enough for a steady reading of the load. A caller that ends within two of these is not disturbed. */
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final FutureTask<Void> task;
    private final Thread thread;

    /** What to do with at least one idle core. */
    public interface Work {
        void run(int cores) throws IOException, InterruptedException;
    }

    /** @param load the busy share of these cores since its last call, from 0 to 1; negative if it is unknown */
    public IdleCoreTask(int cores, DoubleSupplier load, Duration interval, Work work) {
        task = new FutureTask<>(() -> {
            try {
                work.run(awaitIdleCores(cores, load, interval));
            } catch (InterruptedException | ClosedByInterruptException e) {
                // The caller takes over.
            }
            return null;
        });
        thread = Thread.ofPlatform().daemon().name("idle cores").start(task);
    }

    /** Watches the load of this machine. One of the cores is always left to the caller. */
    public static IdleCoreTask start(int cores, Work work) {
        return new IdleCoreTask(cores,
                () -> ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getCpuLoad(), INTERVAL, work);
    }

    private static int awaitIdleCores(int cores, DoubleSupplier load, Duration interval) throws InterruptedException {
        Thread.sleep(interval);
        load.getAsDouble(); // begins the first measurement
        int idle = 0;
        while (idle == 0) {
            Thread.sleep(interval);
            double busy = load.getAsDouble();
            idle = busy < 0 ? 0 : Math.clamp(Math.round(cores * (1 - busy)), 0, cores - 1);
        }
        return idle;
    }

    /** Interrupts the work, waits until it has stopped, and throws what it has thrown. */
    @Override
    public void close() throws IOException {
        thread.interrupt();
        BackgroundTask.await(task);
    }
}
