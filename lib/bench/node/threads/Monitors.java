package bench.node.threads;

import module java.base;

/** The monitors of one node: {@code synchronized}, {@code wait} and {@code notify}. */
public final class Monitors {
    private static final ClassValue<Boolean> IS_SELF_LOCKING =
            new ClassValue<>() {
                @Override
                protected Boolean computeValue(Class<?> type) {
                    return RedirectTable.LOCKING.has(type.getName())
                            || type.getSuperclass() != null && get(type.getSuperclass());
                }
            };

    private final Scheduler scheduler;
    private final ThreadObserver observer;

    /** Only those in use. */
    private final Map<Object, Monitor> monitors = new IdentityHashMap<>();

    private static final class Monitor {
        private final List<Fiber> entering = new LinkedList<>();
        private final List<Fiber> waiting = new LinkedList<>();

        /** Meaningful while the depth is above 0. */
        private Fiber owner;

        private int depth;
    }

    Monitors(Scheduler scheduler, ThreadObserver observer) {
        this.scheduler = scheduler;
        this.observer = observer;
    }

    public void enter(Object object) {
        Fiber fiber = scheduler.running();
        Monitor monitor = monitors.computeIfAbsent(object, _ -> new Monitor());
        if (monitor.depth > 0 && monitor.owner != fiber) {
            monitor.entering.add(fiber);
            fiber.thread.parkBlocker = object;
            while (monitor.depth > 0) { // as in the JVM, a newcomer may be faster than the thread that was woken
                scheduler.await(Fiber.Reason.MONITOR, Scheduler.NEVER);
            }
            fiber.thread.parkBlocker = null;
            monitor.entering.remove(fiber);
        }
        if (monitor.depth++ == 0) {
            monitor.owner = fiber;
            observer.setHeld(object, true);
            if (IS_SELF_LOCKING.get(object.getClass())) {
                fiber.selfLocking.add(object);
            }
        }
    }

    /** It must not throw, because the compiler's handler of a synchronized block would call it again for ever. */
    public void leave(Object object) {
        if (!isHeld(object)) {
            return; // the node has stopped during a wait
        }
        Monitor monitor = monitors.get(object);
        if (--monitor.depth > 0) {
            return;
        }
        observer.setHeld(object, false);
        monitor.owner.selfLocking.removeIf(locked -> locked == object);
        if (!monitor.entering.isEmpty()) {
            scheduler.wake(monitor.entering.getFirst());
        } else if (monitor.waiting.isEmpty()) {
            monitors.remove(object);
        }
    }

    /** Has the effect of an empty synchronized block. */
    public void awaitFree(Object object) {
        if (monitors.containsKey(object)) {
            enter(object);
            leave(object);
        }
    }

    public boolean isHeld(Object object) {
        return monitors.get(object) instanceof Monitor it && it.depth > 0 && it.owner == scheduler.running();
    }

    public void await(Object object, long deadlineNanos) throws InterruptedException {
        Monitor monitor = held(object);
        Fiber fiber = monitor.owner;
        fiber.checkInterrupt();
        int depth = monitor.depth;
        monitor.waiting.add(fiber);
        monitor.depth = 1;
        leave(object);
        scheduler.await(Fiber.Reason.NOTIFICATION, deadlineNanos);
        boolean wasNotified = !monitor.waiting.remove(fiber);
        enter(object);
        held(object).depth = depth;
        if (!wasNotified) { // otherwise the notification would be lost: JLS 17.2.4
            fiber.checkInterrupt();
        }
    }

    /** Wakes up to this many of the threads that wait, the earliest first. */
    public void signal(Object object, int count) {
        wake(held(object).waiting, count);
    }

    /** The JVM notifies those that wait on a thread when it ends. */
    void signalEnd(Thread thread) {
        if (monitors.get(thread) instanceof Monitor monitor) {
            wake(monitor.waiting, Integer.MAX_VALUE);
        }
    }

    private void wake(List<Fiber> waiting, int count) {
        for (int i = 0; i < count && !waiting.isEmpty(); i++) {
            scheduler.wake(waiting.removeFirst());
        }
    }

    private Monitor held(Object object) {
        if (!isHeld(Objects.requireNonNull(object))) {
            throw new IllegalMonitorStateException("current thread is not owner");
        }
        return monitors.get(object);
    }
}
