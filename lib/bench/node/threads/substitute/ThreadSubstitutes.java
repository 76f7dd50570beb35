package bench.node.threads.substitute;

import module java.base;
import bench.node.threads.Fiber;
import bench.node.threads.NodeThread;
import bench.node.threads.Scheduler;
import bench.node.threads.ThreadedNode;

/** The static and final methods of threads and monitors, on the current node. A receiver is the first parameter. */
public final class ThreadSubstitutes {
    /** What the JDK names a thread, with a number that counts those of all nodes. */
    private static final Pattern DEFAULT_NAME = Pattern.compile("Thread-\\d+");

    private ThreadSubstitutes() {}

    private static ThreadedNode node() {
        return ThreadedNode.current();
    }

    private static Fiber fiberOf(Thread thread) {
        if (thread instanceof NodeThread own) {
            return own.fiber;
        }
        throw node().scheduler.refuse("uses a " + thread.getClass().getSimpleName() + " that the JDK has made");
    }

    public static Thread currentThread() {
        return node() instanceof ThreadedNode node ? node.scheduler.running().thread : Thread.currentThread();
    }

    public static boolean interrupted() {
        return node().scheduler.running().takeInterrupt();
    }

    public static boolean isAlive(Thread thread) {
        return fiberOf(thread).isAlive();
    }

    public static boolean isVirtual(Thread thread) {
        return thread instanceof NodeThread own && own.actsAsVirtual;
    }

    public static void setDaemon(Thread thread, boolean isDaemon) {
        if (isVirtual(thread) && !isDaemon) {
            throw new IllegalArgumentException("a virtual thread is always a daemon");
        } else if (isAlive(thread)) {
            throw new IllegalThreadStateException();
        }
        thread.setDaemon(isDaemon);
    }

    public static void yield() {
        if (ThreadedNode.active() instanceof ThreadedNode node) {
            node.machine.giveWay();
        }
    }

    public static void onSpinWait() {
        if (ThreadedNode.active() instanceof ThreadedNode node) {
            node.machine.poll();
        }
    }

    public static void join(Thread thread) throws InterruptedException {
        join(thread, 0);
    }

    public static void join(Thread thread, long millis) throws InterruptedException {
        join(thread, millis, 0);
    }

    public static void join(Thread thread, long millis, int nanos) throws InterruptedException {
        joinUntil(fiberOf(thread), deadline(millis, nanos));
    }

    public static boolean join(Thread thread, Duration duration) throws InterruptedException {
        if (fiberOf(thread).state == Thread.State.NEW) {
            throw new IllegalThreadStateException("Thread not started");
        }
        timedJoin(TimeUnit.NANOSECONDS, thread, TimeUnit.NANOSECONDS.convert(duration));
        return !isAlive(thread);
    }

    public static void timedJoin(TimeUnit unit, Thread thread, long timeout) throws InterruptedException {
        if (timeout > 0) {
            joinUntil(fiberOf(thread), node().machine.after(unit.toNanos(timeout)));
        }
    }

    private static void joinUntil(Fiber other, long deadlineNanos) throws InterruptedException {
        Fiber self = node().scheduler.running();
        if (holdsLock(other.thread) && !other.thread.actsAsVirtual) { // the JDK's join releases this monitor
            while (other.isAlive() && node().now() < deadlineNanos) {
                node().monitors.await(other.thread, deadlineNanos);
            }
        } else if (other.isAlive()) {
            self.checkInterrupt();
            other.joiners.add(self);
            node().scheduler.await(Fiber.Reason.JOIN, deadlineNanos);
            other.joiners.remove(self);
            self.checkInterrupt();
        }
    }

    /** No time at all means no deadline. */
    private static long deadline(long millis, int nanos) {
        if (millis < 0 || nanos < 0) {
            throw new IllegalArgumentException("timeout value is negative");
        }
        return millis == 0 && nanos == 0
                ? Scheduler.NEVER
                : node().machine.after(TimeUnit.MILLISECONDS.toNanos(millis)) + nanos;
    }

    public static void wait(Object monitor) throws InterruptedException {
        wait(monitor, 0, 0);
    }

    public static void wait(Object monitor, long millis) throws InterruptedException {
        wait(monitor, millis, 0);
    }

    public static void wait(Object monitor, long millis, int nanos) throws InterruptedException {
        node().monitors.await(monitor, deadline(millis, nanos));
    }

    public static void timedWait(TimeUnit unit, Object monitor, long timeout) throws InterruptedException {
        if (timeout > 0) {
            node().monitors.await(monitor, node().machine.after(unit.toNanos(timeout)));
        }
    }

    public static void notify(Object monitor) {
        node().monitors.signal(monitor, 1);
    }

    public static void notifyAll(Object monitor) {
        node().monitors.signal(monitor, Integer.MAX_VALUE);
    }

    public static boolean holdsLock(Object monitor) {
        return node().monitors.isHeld(Objects.requireNonNull(monitor));
    }

    public static Thread startVirtualThread(Runnable task) {
        return start(Thread.ofVirtual(), task);
    }

    public static Thread start(Thread.Builder builder, Runnable task) {
        Thread thread = unstarted(builder, task);
        thread.start();
        return thread;
    }

    public static Thread unstarted(Thread.Builder builder, Runnable task) {
        return like(builder.unstarted(task), task, Optional.ofNullable(node().process.daemonBuilders.get(builder)));
    }

    public static ThreadFactory factory(Thread.Builder builder) {
        ThreadFactory real = builder.factory();
        Optional<Boolean> isDaemon = Optional.ofNullable(node().process.daemonBuilders.get(builder));
        return task -> like(real.newThread(task), task, isDaemon);
    }

    public static Thread.Builder daemon(Thread.Builder builder) {
        return daemon(builder, true);
    }

    public static Thread.Builder daemon(Thread.Builder builder, boolean isDaemon) {
        node().process.daemonBuilders.put(builder, isDaemon);
        return builder;
    }

    /** A builder shows its settings only in a thread that it has made. */
    private static Thread like(Thread model, Runnable task, Optional<Boolean> isDaemon) {
        NodeThread thread =
                DEFAULT_NAME.matcher(model.getName()).matches()
                        ? new NodeThread(task)
                        : new NodeThread(task, model.getName());
        thread.actsAsVirtual = model.isVirtual();
        thread.setDaemon(model.isVirtual() || isDaemon.orElse(thread.isDaemon()));
        thread.setPriority(model.getPriority());
        thread.setUncaughtExceptionHandler(model.getUncaughtExceptionHandler());
        return thread;
    }

    public static Thread.UncaughtExceptionHandler getDefaultUncaughtExceptionHandler() {
        return node().process.uncaughtHandler.orElse(null);
    }

    public static void setDefaultUncaughtExceptionHandler(Thread.UncaughtExceptionHandler handler) {
        node().process.uncaughtHandler = Optional.ofNullable(handler);
    }
}
