package bench.node.threads;

import module java.base;

/**
 * Created and extended in place of {@link Thread}, so it has the same constructors. The JVM never starts it: a
 * {@link Fiber} runs it. {@code ThreadSubstitutes} has the methods that cannot be overridden.
 */
public class NodeThread extends Thread {
    public final Fiber fiber;
    public boolean actsAsVirtual;

    // The JDK's copy sets these fields of a thread through UnsafeSubstitutes.
    Object parkBlocker;
    Object threadLocals;
    Object inheritableThreadLocals;

    public NodeThread() {
        this((Runnable) null);
    }

    public NodeThread(Runnable task) {
        this((ThreadGroup) null, task);
    }

    public NodeThread(ThreadGroup group, Runnable task) {
        this(group, task, ThreadedNode.current().process.nextThreadName());
    }

    public NodeThread(String name) {
        this(null, null, name);
    }

    public NodeThread(ThreadGroup group, String name) {
        this(group, null, name);
    }

    public NodeThread(Runnable task, String name) {
        this(null, task, name);
    }

    public NodeThread(ThreadGroup group, Runnable task, String name) {
        this(group, task, name, 0);
    }

    public NodeThread(ThreadGroup group, Runnable task, String name, long stackSize) {
        this(group, task, name, stackSize, true);
    }

    @SuppressWarnings("this-escape") // the fiber only keeps the reference
    public NodeThread(ThreadGroup group, Runnable task, String name, long stackSize, boolean inheritsLocals) {
        super(group, task, name, stackSize, inheritsLocals);
        ThreadedNode node = ThreadedNode.current();
        Thread parent = node.scheduler.running().thread;
        fiber = node.scheduler.newFiber(this);
        setDaemon(parent.isDaemon());
        super.setContextClassLoader(inheritsLocals ? parent.getContextClassLoader() : node.process.loader);
    }

    /** The main thread. */
    NodeThread(Scheduler scheduler, Runnable main) {
        super(main, "main");
        fiber = scheduler.newFiber(this);
        setDaemon(false);
    }

    @Override
    public void start() {
        if (fiber.state != State.NEW) {
            throw new IllegalThreadStateException("Already started");
        }
        ThreadedNode.current().observer.starts(fiber);
        ThreadedNode.current().scheduler.start(fiber);
    }

    @Override
    public void interrupt() {
        fiber.isInterrupted = true;
        if (fiber.isInterruptible()) {
            ThreadedNode.current().scheduler.wake(fiber);
        }
    }

    @Override
    public boolean isInterrupted() {
        return fiber.isInterrupted;
    }

    @Override
    public State getState() {
        return fiber.state;
    }

    /** Loggers count frames from the top, so the current thread has one for this call, as in the JDK. */
    @Override
    public StackTraceElement[] getStackTrace() {
        return fiber.carrier
                .map(real -> real == currentThread() ? new Throwable().getStackTrace() : real.getStackTrace())
                .orElse(new StackTraceElement[0]);
    }

    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return fiber.number;
    }

    @Override
    public String toString() {
        return "%s[#%d,%s]".formatted(actsAsVirtual ? "VirtualThread" : "Thread", fiber.number, getName());
    }
}
