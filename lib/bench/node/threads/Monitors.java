package bench.node.threads;

import module java.base;
import bench.node.threads.Fiber.WaitReason;
import bench.node.threads.classpath.RedirectTable;

/**
 * Simulates the monitors of one node: {@code synchronized}, {@code Object.wait} and {@code Object.notify}. Rewritten
 * code calls these methods in place of using the JVM's monitors, so that the {@link Scheduler} sees every wait. Each
 * method acts for the node's running thread.
 */
public final class Monitors {
    /** Whether the methods of a class take real locks inside the JDK, as those of {@code PrintStream} do. */
    private static final ClassValue<Boolean> IS_SELF_LOCKING =
            new ClassValue<>() {
                @Override
                protected Boolean computeValue(Class<?> type) {
                    if (RedirectTable.LOCKING.includes(type.getName())) {
                        return true;
                    }
                    return type.getSuperclass() != null && get(type.getSuperclass());
                }
            };

    private final Scheduler scheduler;
    private final ThreadObserver observer;

    /** The monitors that are in use, by their objects. A monitor is removed when nobody holds it or waits for it. */
    private final Map<Object, Monitor> monitors = new IdentityHashMap<>();

    /** The state of one object's monitor. */
    private static final class Monitor {
        /** The threads that wait to enter, in the order of their arrival. */
        private final List<Fiber> entrySet = new LinkedList<>();

        /** The threads that wait for a notification, in the order of their arrival. */
        private final List<Fiber> waitSet = new LinkedList<>();

        /** How many times the owner has entered without leaving; 0 if the monitor is free. */
        private int holdCount;

        /** Meaningful only while the monitor is held. */
        private Fiber owner;

        private boolean isFree() {
            return holdCount == 0;
        }
    }

    Monitors(Scheduler scheduler, ThreadObserver observer) {
        this.scheduler = scheduler;
        this.observer = observer;
    }

    /** Takes an object's monitor, and waits first if another thread holds it. */
    public void enter(Object object) {
        Fiber fiber = scheduler.runningFiber();
        Monitor monitor = monitors.computeIfAbsent(object, _ -> new Monitor());
        if (!monitor.isFree() && monitor.owner != fiber) {
            monitor.entrySet.add(fiber);
            fiber.thread.parkBlocker = object;
            while (!monitor.isFree()) { // as in the JVM, a newcomer may overtake the thread that was woken
                scheduler.await(WaitReason.MONITOR, Scheduler.NEVER);
            }
            fiber.thread.parkBlocker = null;
            monitor.entrySet.remove(fiber);
        }

        monitor.holdCount++;
        if (monitor.holdCount == 1) {
            monitor.owner = fiber;
            observer.noteLocked(object);
            if (IS_SELF_LOCKING.get(object.getClass())) {
                fiber.heldSelfLockingObjects.add(object);
            }
        }
    }

    /**
     * Releases an object's monitor once. This must not throw: the exception handler that the compiler adds to a
     * synchronized block would call it again, forever.
     */
    public void leave(Object object) {
        if (!isHeld(object)) {
            return; // the node has stopped during a wait, and the thread is unwinding
        }
        Monitor monitor = monitors.get(object);
        monitor.holdCount--;
        if (!monitor.isFree()) {
            return;
        }

        observer.noteUnlocked(object);
        // Compare by identity, because equals could run the program's code.
        monitor.owner.heldSelfLockingObjects.removeIf(held -> held == object);
        if (!monitor.entrySet.isEmpty()) {
            scheduler.wake(monitor.entrySet.getFirst());
        } else if (monitor.waitSet.isEmpty()) {
            monitors.remove(object);
        }
    }

    /** Waits until no other thread holds an object's monitor, like an empty synchronized block. Ignores null. */
    public void awaitFree(Object object) {
        if (monitors.containsKey(object)) {
            enter(object);
            leave(object);
        }
    }

    /** Whether the running thread holds an object's monitor. */
    public boolean isHeld(Object object) {
        Monitor monitor = monitors.get(object);
        return monitor != null && !monitor.isFree() && monitor.owner == scheduler.runningFiber();
    }

    /** Implements {@code Object.wait}: releases the monitor, waits until notified or timed out, and takes it again. */
    public void await(Object object, long deadlineNanos) throws InterruptedException {
        Monitor monitor = requireHeld(object);
        Fiber fiber = monitor.owner;
        fiber.throwIfInterrupted();

        int holdCount = monitor.holdCount;
        monitor.waitSet.add(fiber);
        monitor.holdCount = 1; // so that leaving once frees the monitor
        leave(object);

        scheduler.await(WaitReason.NOTIFICATION, deadlineNanos);
        boolean wasNotified = !monitor.waitSet.remove(fiber); // a notification would already have removed the thread

        enter(object);
        requireHeld(object).holdCount = holdCount;

        // A notified thread must return normally, or the notification would be lost (JLS 17.2.4).
        if (!wasNotified) {
            fiber.throwIfInterrupted();
        }
    }

    /** Implements {@code Object.notify} and {@code notifyAll}: wakes up to this many threads, the earliest first. */
    public void signal(Object object, int maxThreads) {
        wakeWaiters(requireHeld(object), maxThreads);
    }

    /** Wakes all threads that wait on the monitor of a thread that has ended, as the JVM does. */
    void signalEnd(Thread thread) {
        Monitor monitor = monitors.get(thread);
        if (monitor != null) {
            wakeWaiters(monitor, Integer.MAX_VALUE);
        }
    }

    private void wakeWaiters(Monitor monitor, int maxThreads) {
        for (int i = 0; i < maxThreads && !monitor.waitSet.isEmpty(); i++) {
            scheduler.wake(monitor.waitSet.removeFirst());
        }
    }

    /** Returns an object's monitor. Throws what the JVM would throw if the running thread does not hold it. */
    private Monitor requireHeld(Object object) {
        Objects.requireNonNull(object);
        if (!isHeld(object)) {
            throw new IllegalMonitorStateException("current thread is not owner");
        }
        return monitors.get(object);
    }
}
