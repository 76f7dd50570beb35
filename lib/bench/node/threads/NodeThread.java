package bench.node.threads;

import module java.base;

/**
 * A thread of a simulated program. Rewritten code creates and extends this class in place of {@link Thread}, so it has
 * the same constructors.
 *
 * <p>The JVM never starts this thread. Its {@link Fiber} holds its state, and the {@link Scheduler} runs its code on a
 * virtual thread. The static and final methods of {@code Thread} cannot be overridden here, so calls of those go to
 * {@code ThreadSubstitutes}.
 */
public class NodeThread extends Thread {
    /** The stack size by which {@link Thread} means the JVM's default. */
    private static final long DEFAULT_STACK_SIZE = 0;

    final Fiber fiber;

    // These replace the private fields of Thread with the same names. The copy of java.util.concurrent finds them by
    // name, through UnsafeSubstitutes. The park blocker is the lock or monitor that the thread waits for, or null.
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
        this(/* group= */ null, /* task= */ null, name);
    }

    public NodeThread(ThreadGroup group, String name) {
        this(group, /* task= */ null, name);
    }

    public NodeThread(Runnable task, String name) {
        this(/* group= */ null, task, name);
    }

    public NodeThread(ThreadGroup group, Runnable task, String name) {
        this(group, task, name, DEFAULT_STACK_SIZE);
    }

    public NodeThread(ThreadGroup group, Runnable task, String name, long stackSize) {
        this(group, task, name, stackSize, /* inheritsLocals= */ true);
    }

    @SuppressWarnings("this-escape") // the fiber only keeps the reference
    public NodeThread(ThreadGroup group, Runnable task, String name, long stackSize, boolean inheritsLocals) {
        super(group, task, name, stackSize, inheritsLocals);
        ThreadedNode node = ThreadedNode.current();
        Thread parent = node.scheduler.runningFiber().thread;
        fiber = node.scheduler.newFiber(this);
        setDaemon(parent.isDaemon());
        super.setContextClassLoader(inheritsLocals ? parent.getContextClassLoader() : node.process.loader);
    }

    /** Creates a node's main thread, which has no parent thread to inherit from. */
    NodeThread(Scheduler scheduler, Runnable main) {
        super(main, "main");
        fiber = scheduler.newFiber(this);
        setDaemon(false);
    }

    @Override
    public void start() {
        if (fiber.isStarted()) {
            throw new IllegalThreadStateException("Already started");
        }
        ThreadedNode node = ThreadedNode.current();
        node.tasks.noteThreadStart(fiber);
        node.scheduler.start(fiber);
    }

    @Override
    public void interrupt() {
        fiber.setInterrupted();
        if (fiber.isInterruptible()) {
            ThreadedNode.current().scheduler.wake(fiber);
        }
    }

    @Override
    public boolean isInterrupted() {
        return fiber.isInterrupted();
    }

    @Override
    public State getState() {
        return fiber.state;
    }

    /**
     * Returns the stack of the virtual thread that runs this thread's code. A thread that asks for its own stack also
     * gets the frames of this call, as in the JDK, because loggers count frames from the top to find their caller.
     */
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

    /** Returns a hash that is the same in every run, unlike the identity hash code. */
    @Override
    public int hashCode() {
        return fiber.number;
    }

    @Override
    public String toString() {
        return "%s[#%d,%s]".formatted(fiber.isVirtual() ? "VirtualThread" : "Thread", fiber.number, getName());
    }
}
