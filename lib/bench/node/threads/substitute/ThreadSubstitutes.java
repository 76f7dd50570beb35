package bench.node.threads.substitute;

import module java.base;
import bench.node.threads.Fiber;
import bench.node.threads.Fiber.WaitReason;
import bench.node.threads.NodeThread;
import bench.node.threads.Scheduler;
import bench.node.threads.ThreadedNode;

/**
 * Replaces the methods for threads and monitors that {@link NodeThread} cannot override, because they are static or
 * final, or belong to another class. They act on the simulated threads of the caller's node.
 *
 * <p>Each public method has the name and the contract of the JDK's method that it replaces. The receiver of an instance
 * method is the first parameter, so {@code thread.join(100)} becomes {@code ThreadSubstitutes.join(thread, 100)}.
 */
public final class ThreadSubstitutes {
    /** Matches the name that the JDK gives an unnamed thread. Its number counts the threads of all nodes. */
    private static final Pattern DEFAULT_NAME = Pattern.compile("Thread-\\d+");

    private ThreadSubstitutes() {}

    private static ThreadedNode node() {
        return ThreadedNode.current();
    }

    /** Returns the simulator's state of a thread. Aborts the simulation if the thread is a real one. */
    private static Fiber fiberOf(Thread thread) {
        if (thread instanceof NodeThread simulated) {
            return Fiber.of(simulated);
        }
        throw node().scheduler
                .abortAsUnsupported("uses a " + thread.getClass().getSimpleName() + " that the JDK has made");
    }

    // ---- The state of a thread ----

    public static Thread currentThread() {
        ThreadedNode node = node();
        return node == null ? Thread.currentThread() : node.scheduler.runningFiber().thread;
    }

    public static boolean interrupted() {
        return node().scheduler.runningFiber().takeInterrupt();
    }

    public static boolean isAlive(Thread thread) {
        return fiberOf(thread).isAlive();
    }

    public static boolean isVirtual(Thread thread) {
        return thread instanceof NodeThread simulated && Fiber.of(simulated).isVirtual();
    }

    public static void setDaemon(Thread thread, boolean isDaemon) {
        if (isVirtual(thread) && !isDaemon) {
            throw new IllegalArgumentException("a virtual thread is always a daemon");
        }
        if (isAlive(thread)) {
            throw new IllegalThreadStateException();
        }
        thread.setDaemon(isDaemon);
    }

    public static Thread.UncaughtExceptionHandler getDefaultUncaughtExceptionHandler() {
        return node().process.defaultExceptionHandler().orElse(null);
    }

    public static void setDefaultUncaughtExceptionHandler(Thread.UncaughtExceptionHandler handler) {
        node().process.setDefaultExceptionHandler(handler);
    }

    // ---- Busy waiting ----

    public static void yield() {
        if (ThreadedNode.currentIfSimulating() instanceof ThreadedNode node) {
            node.preemptor.yieldProcessor();
        }
    }

    public static void onSpinWait() {
        if (ThreadedNode.currentIfSimulating() instanceof ThreadedNode node) {
            node.preemptor.countPoll();
        }
    }

    // ---- Joining ----

    public static void join(Thread thread) throws InterruptedException {
        join(thread, /* millis= */ 0);
    }

    public static void join(Thread thread, long millis) throws InterruptedException {
        join(thread, millis, /* nanos= */ 0);
    }

    public static void join(Thread thread, long millis, int nanos) throws InterruptedException {
        joinUntil(fiberOf(thread), deadline(millis, nanos));
    }

    public static boolean join(Thread thread, Duration duration) throws InterruptedException {
        if (!fiberOf(thread).isStarted()) {
            throw new IllegalThreadStateException("Thread not started");
        }
        timedJoin(TimeUnit.NANOSECONDS, thread, TimeUnit.NANOSECONDS.convert(duration));
        return !isAlive(thread);
    }

    public static void timedJoin(TimeUnit unit, Thread thread, long timeout) throws InterruptedException {
        if (timeout > 0) {
            joinUntil(fiberOf(thread), node().machine.deadlineAfter(unit.toNanos(timeout)));
        }
    }

    /** Blocks the running thread until the target has ended, or until the deadline. */
    private static void joinUntil(Fiber target, long deadlineNanos) throws InterruptedException {
        ThreadedNode node = node();
        // The JDK joins a platform thread by waiting on its monitor, which releases the monitor if the caller holds it.
        boolean releasesMonitor = holdsLock(target.thread) && !target.isVirtual();
        if (releasesMonitor) {
            while (target.isAlive() && node.now() < deadlineNanos) {
                node.monitors.await(target.thread, deadlineNanos);
            }
        } else if (target.isAlive()) {
            Fiber caller = node.scheduler.runningFiber();
            caller.throwIfInterrupted();
            target.addJoiner(caller);
            node.scheduler.await(WaitReason.JOIN, deadlineNanos);
            target.removeJoiner(caller);
            caller.throwIfInterrupted();
        }
    }

    /** Converts the timeout of {@code join} or {@code wait} to a deadline. As in the JDK, zero means no timeout. */
    private static long deadline(long millis, int nanos) {
        if (millis < 0 || nanos < 0) {
            throw new IllegalArgumentException("timeout value is negative");
        }
        if (millis == 0 && nanos == 0) {
            return Scheduler.NEVER;
        }
        return node().machine.deadlineAfter(TimeUnit.MILLISECONDS.toNanos(millis)) + nanos;
    }

    // ---- Monitors ----

    public static void wait(Object monitor) throws InterruptedException {
        wait(monitor, /* millis= */ 0, /* nanos= */ 0);
    }

    public static void wait(Object monitor, long millis) throws InterruptedException {
        wait(monitor, millis, /* nanos= */ 0);
    }

    public static void wait(Object monitor, long millis, int nanos) throws InterruptedException {
        node().monitors.await(monitor, deadline(millis, nanos));
    }

    public static void timedWait(TimeUnit unit, Object monitor, long timeout) throws InterruptedException {
        if (timeout > 0) {
            node().monitors.await(monitor, node().machine.deadlineAfter(unit.toNanos(timeout)));
        }
    }

    public static void notify(Object monitor) {
        node().monitors.signal(monitor, /* maxThreads= */ 1);
    }

    public static void notifyAll(Object monitor) {
        node().monitors.signal(monitor, /* maxThreads= */ Integer.MAX_VALUE);
    }

    public static boolean holdsLock(Object monitor) {
        return node().monitors.isHeld(Objects.requireNonNull(monitor));
    }

    // ---- Thread.Builder ----

    public static Thread startVirtualThread(Runnable task) {
        return start(Thread.ofVirtual(), task);
    }

    public static Thread start(Thread.Builder builder, Runnable task) {
        Thread thread = unstarted(builder, task);
        thread.start();
        return thread;
    }

    public static Thread unstarted(Thread.Builder builder, Runnable task) {
        return newThreadLike(builder.unstarted(task), task, node().process.daemonSettingOf(builder));
    }

    public static ThreadFactory factory(Thread.Builder builder) {
        ThreadFactory realFactory = builder.factory();
        Optional<Boolean> daemonSetting = node().process.daemonSettingOf(builder);
        return task -> newThreadLike(realFactory.newThread(task), task, daemonSetting);
    }

    public static Thread.Builder daemon(Thread.Builder builder) {
        return daemon(builder, /* isDaemon= */ true);
    }

    public static Thread.Builder daemon(Thread.Builder builder, boolean isDaemon) {
        node().process.setDaemonSetting(builder, isDaemon);
        return builder;
    }

    /**
     * Creates a simulated thread with the settings of a builder. A builder has no getters, so the settings are read
     * from a real thread that it has made, and that is never started.
     *
     * @param daemonSetting what the builder was told; if empty, the new thread inherits the flag from the running one
     */
    private static Thread newThreadLike(Thread model, Runnable task, Optional<Boolean> daemonSetting) {
        boolean isUnnamed = DEFAULT_NAME.matcher(model.getName()).matches();
        NodeThread thread = isUnnamed ? new NodeThread(task) : new NodeThread(task, model.getName());
        Fiber.of(thread).setVirtual(model.isVirtual());
        thread.setDaemon(model.isVirtual() || daemonSetting.orElse(thread.isDaemon()));
        thread.setPriority(model.getPriority());
        thread.setUncaughtExceptionHandler(model.getUncaughtExceptionHandler());
        return thread;
    }
}
