package bench.node.threads.substitute;

import module java.base;
import bench.node.jvm.rewrite.TimeSubstitutes;
import bench.node.threads.Fiber;
import bench.node.threads.Fiber.WaitReason;
import bench.node.threads.NodeThread;
import bench.node.threads.Scheduler;
import bench.node.threads.ThreadedNode;

/**
 * Replaces the JDK's internal methods for the simulator's copy of {@code java.util.concurrent}. The copy lies outside
 * the module {@code java.base}, and so cannot call the real ones. Most important are {@link #park} and {@link #unpark}:
 * through them, every lock, queue and future waits in virtual time.
 *
 * <p>Each method has the name of the one that it replaces. If that is an instance method, the first parameter is its
 * receiver. The receiver is always null, because the copy cannot get hold of the JDK's internal objects.
 */
public final class JdkSubstitutes {

    /** Replaces {@code jdk.internal.vm.ThreadContainer} as a superclass. That class only serves thread dumps. */
    public static class Container {
        protected Container(boolean isShared) {}
    }

    /** Replaces {@code JavaUtilConcurrentFJPAccess}, the interface by which the JDK reaches into ForkJoinPool. */
    public interface Access {}

    private JdkSubstitutes() {}

    // ---- Unsafe ----

    /**
     * Blocks the running thread until it is unparked or interrupted, or until the time has come.
     *
     * @param time if absolute, a deadline in milliseconds since 1970; otherwise a timeout in nanoseconds, or 0 for none
     */
    public static void park(Object unsafe, boolean isAbsolute, long time) {
        ThreadedNode node = ThreadedNode.current();
        Fiber fiber = node.scheduler.runningFiber();
        boolean hasTimeout = isAbsolute || time != 0;
        long nanos = isAbsolute ? TimeUnit.MILLISECONDS.toNanos(time - TimeSubstitutes.currentTimeMillis()) : time;

        boolean hasExpired = hasTimeout && nanos <= 0;
        if (!fiber.hasPermit() && !fiber.isInterrupted() && !hasExpired) {
            long deadlineNanos = hasTimeout ? node.machine.deadlineAfter(nanos) : Scheduler.NEVER;
            node.scheduler.await(WaitReason.PARK, deadlineNanos);
        }
        fiber.setPermit(false);
    }

    /** Wakes a parked thread. If the thread is not parked, its next {@link #park} returns at once. */
    public static void unpark(Object unsafe, Object thread) {
        if (thread instanceof NodeThread simulated && ThreadedNode.currentIfSimulating() instanceof ThreadedNode node) {
            Fiber fiber = Fiber.of(simulated);
            fiber.setPermit(true);
            if (fiber.waitsFor(WaitReason.PARK)) {
                node.scheduler.wake(fiber);
            }
        }
    }

    // ---- JavaLangAccess and SharedThreadContainer. The simulator runs virtual and platform threads alike. ----

    public static void parkVirtualThread(Object access) {
        park(access, /* isAbsolute= */ false, /* time= */ 0);
    }

    public static void parkVirtualThread(Object access, long nanos) {
        if (nanos > 0) {
            park(access, /* isAbsolute= */ false, nanos);
        }
    }

    public static void unparkVirtualThread(Object access, Thread thread) {
        unpark(access, thread);
    }

    public static Thread currentCarrierThread(Object access) {
        return ThreadSubstitutes.currentThread();
    }

    public static void start(Object container, Thread thread) {
        thread.start();
    }

    public static void start(Object access, Thread thread, Object container) {
        thread.start();
    }

    // ---- ThreadLocalRandom. A probe is a hash per thread, which picks a work queue or a counter cell. ----

    public static int getProbe() {
        return ThreadedNode.current().scheduler.runningFiber().probe();
    }

    public static int advanceProbe(int probe) {
        return ThreadedNode.current().scheduler.runningFiber().advanceProbe(probe);
    }

    public static int nextSecondarySeed() {
        return ThreadedNode.current().process.nextSecondarySeed();
    }

    // ---- MhUtil, the JDK's shorthand for looking up a VarHandle ----

    public static VarHandle findVarHandle(MethodHandles.Lookup lookup, String name, Class<?> type)
            throws ReflectiveOperationException {
        return findVarHandle(lookup, lookup.lookupClass(), name, type);
    }

    public static VarHandle findVarHandle(MethodHandles.Lookup lookup, Class<?> owner, String name, Class<?> type)
            throws ReflectiveOperationException {
        return lookup.findVarHandle(owner, name, type);
    }

    // ---- ArraysSupport, the JDK's helpers for array-based collections ----

    public static int newLength(int length, int minGrowth, int preferredGrowth) {
        return Math.addExact(length, Math.max(minGrowth, preferredGrowth));
    }

    public static Object[] reverse(Object[] array) {
        Collections.reverse(Arrays.asList(array));
        return array;
    }
}
