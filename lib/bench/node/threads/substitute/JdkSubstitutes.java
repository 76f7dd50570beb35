package bench.node.threads.substitute;

import module java.base;
import bench.node.jvm.rewrite.TimeSubstitutes;
import bench.node.threads.Fiber;
import bench.node.threads.NodeThread;
import bench.node.threads.Scheduler;
import bench.node.threads.SplitMix;
import bench.node.threads.ThreadedNode;

/**
 * What the {@code JdkCopy} calls in place of the JDK's internals, which are closed to it. The receiver of such a call
 * is the first parameter, and always null.
 */
public final class JdkSubstitutes {

    /** Extended in place of ThreadContainer, which only serves thread dumps. */
    public static class Container {
        protected Container(boolean isShared) {}
    }

    /** Implemented in place of an interface by which the JDK reaches into its own pool. */
    public interface Access {}

    private JdkSubstitutes() {}

    /** @param time milliseconds since 1970 if it is absolute, and otherwise nanoseconds, or 0 for no limit */
    public static void park(Object unsafe, boolean isAbsolute, long time) {
        ThreadedNode node = ThreadedNode.current();
        Fiber fiber = node.scheduler.running();
        boolean hasLimit = isAbsolute || time != 0;
        long nanos = isAbsolute ? TimeUnit.MILLISECONDS.toNanos(time - TimeSubstitutes.currentTimeMillis()) : time;
        if (!fiber.hasPermit && !fiber.isInterrupted && (nanos > 0 || !hasLimit)) {
            node.scheduler.await(Fiber.Reason.PARK, hasLimit ? node.machine.after(nanos) : Scheduler.NEVER);
        }
        fiber.hasPermit = false;
    }

    public static void unpark(Object unsafe, Object thread) {
        if (thread instanceof NodeThread own && ThreadedNode.active() instanceof ThreadedNode node) {
            own.fiber.hasPermit = true;
            if (own.fiber.waitsFor(Fiber.Reason.PARK)) {
                node.scheduler.wake(own.fiber);
            }
        }
    }

    public static void parkVirtualThread(Object access) {
        park(access, false, 0);
    }

    public static void parkVirtualThread(Object access, long nanos) {
        if (nanos > 0) {
            park(access, false, nanos);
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

    public static int getProbe() {
        return ThreadedNode.current().scheduler.running().probe;
    }

    public static int advanceProbe(int probe) {
        ThreadedNode.current().scheduler.running().probe = (int) SplitMix.mix(probe) | 1;
        return getProbe();
    }

    public static int nextSecondarySeed() {
        return ThreadedNode.current().process.secondarySeeds.nextInt();
    }

    public static VarHandle findVarHandle(MethodHandles.Lookup lookup, String name, Class<?> type)
            throws ReflectiveOperationException {
        return findVarHandle(lookup, lookup.lookupClass(), name, type);
    }

    public static VarHandle findVarHandle(MethodHandles.Lookup lookup, Class<?> owner, String name, Class<?> type)
            throws ReflectiveOperationException {
        return lookup.findVarHandle(owner, name, type);
    }

    public static int newLength(int length, int minGrowth, int preferredGrowth) {
        return Math.addExact(length, Math.max(minGrowth, preferredGrowth));
    }

    public static Object[] reverse(Object[] array) {
        Collections.reverse(Arrays.asList(array));
        return array;
    }
}
