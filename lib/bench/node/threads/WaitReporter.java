package bench.node.threads;

import module java.base;
import bench.finding.Frame;
import bench.node.stack.StackListener;
import bench.node.stack.ThreadState;
import bench.node.stack.ThreadState.LockHolder;
import bench.node.stack.Wait;
import bench.node.threads.Fiber.WaitReason;

/**
 * Reports where the threads of a node wait, and who holds the locks that they wait for. The explanation of a deadlock
 * is made from these reports. A node has a reporter only in the replay of a failure, because reading stacks is slow.
 */
final class WaitReporter {
    /** Stands for a lock's holder in a report if the holder is not known for certain. */
    private static final long UNKNOWN_HOLDER = -1;

    private final ThreadedNode node;
    private final StackListener listener;

    /** The locks and monitors that are held now. */
    private final Map<Object, Hold> holds = new IdentityHashMap<>();

    /** For each thread whose last wait was for a lock, how that lock was held when the wait was reported. */
    private final Map<Fiber, Hold> reportedHolds = new HashMap<>();

    /** For each thread, the program's frames at its last wait. They are empty if the thread was idle. */
    private final Map<Fiber, List<Frame>> lastWaitStacks = new HashMap<>();

    /** The thread that holds a lock, and its stack when it took the lock. */
    private record Hold(Fiber holder, List<Frame> lockedAt) {}

    WaitReporter(ThreadedNode node, StackListener listener) {
        this.node = node;
        this.listener = listener;
    }

    void noteLocked(Object lock, Fiber holder, List<Frame> stack) {
        holds.put(lock, new Hold(holder, stack));
    }

    void noteUnlocked(Object lock) {
        holds.remove(lock);
    }

    /**
     * Reports that the running thread begins to wait. A thread that waits for input, or outside the program's code, is
     * idle, and is not reported.
     */
    void reportWait(Fiber fiber) {
        StackTraceElement[] trace = new Throwable().getStackTrace();
        List<Frame> stack = fiber.waitsFor(WaitReason.INPUT) ? List.of() : node.stack.programFrames(trace);
        lastWaitStacks.put(fiber, stack);

        Hold hold = currentHoldBlocking(fiber);
        if (hold == null) {
            reportedHolds.remove(fiber);
        } else {
            reportedHolds.put(fiber, hold);
        }

        if (!stack.isEmpty()) {
            listener.lines().waits(new Wait(waitingCall(fiber, trace), targetOf(fiber), stack));
        }
    }

    /** Reports the threads that are waiting when the node is killed. Preempted threads are left out. */
    void reportThreadsAtEnd() {
        List<ThreadState> states =
                node.scheduler.aliveFibers().stream()
                        .filter(fiber -> fiber.isWaiting() && !fiber.waitsFor(WaitReason.PREEMPTION))
                        .map(this::stateOf)
                        .toList();
        listener.threadsAtEnd(states);
    }

    /** Returns the current hold on the lock that a thread waits for. Null if it waits for none, or that is free. */
    private Hold currentHoldBlocking(Fiber fiber) {
        return holds.get(fiber.thread.parkBlocker);
    }

    /** Returns the name of what the program has called to wait. */
    private String waitingCall(Fiber fiber, StackTraceElement[] trace) {
        return switch (fiber.waitReason().orElseThrow()) {
            case MONITOR -> "synchronized";
            case SLEEP -> "Thread.sleep";
            case JOIN -> "Thread.join";
            case NOTIFICATION -> "Object.wait";
            case PREEMPTION -> "a stall";
            case PARK, INPUT -> node.stack.methodCalledByProgram(trace);
        };
    }

    private Wait.Target targetOf(Fiber fiber) {
        if (fiber.waitsFor(WaitReason.PREEMPTION)) {
            return new Wait.Stalled();
        }
        Hold hold = currentHoldBlocking(fiber);
        if (hold == null) {
            return new Wait.Other();
        }
        String lockName = "(" + classOfLock(fiber).getSimpleName() + ")";
        long holder = areWaitsUpToDateFrom(fiber) ? hold.holder.number : UNKNOWN_HOLDER;
        return new Wait.Lock(lockName, holder, hold.lockedAt);
    }

    /** Returns the class by which a user knows the lock that a thread waits for. */
    private static Class<?> classOfLock(Fiber fiber) {
        Object lock = fiber.thread.parkBlocker;
        if (lock instanceof Class<?> lockedClass) {
            return lockedClass; // as for a static synchronized method
        }
        if (fiber.waitsFor(WaitReason.PARK)) {
            return lock.getClass().getNestHost(); // ReentrantLock, and not its nested NonfairSync
        }
        return lock.getClass();
    }

    /**
     * Whether all reported waits are still true in the chain that begins at this thread: the thread waits for a lock,
     * whose holder waits for another lock, and so on.
     *
     * <p>An outdated report could close a cycle although there is no deadlock. For example, thread A is reported to
     * wait for a lock that B holds. B releases the lock, and before A runs again, B waits for a lock that A holds. The
     * two reports say that A and B wait for each other, but A can go on.
     */
    private boolean areWaitsUpToDateFrom(Fiber first) {
        Set<Fiber> visited = new HashSet<>();
        Fiber waiter = first;
        while (reportedHolds.containsKey(waiter) && !visited.contains(waiter)) {
            visited.add(waiter);
            Hold reported = reportedHolds.get(waiter);
            if (!reported.equals(currentHoldBlocking(waiter))) {
                return false;
            }
            waiter = reported.holder;
        }
        return true;
    }

    private ThreadState stateOf(Fiber fiber) {
        List<Frame> stack = lastWaitStacks.get(fiber);
        Hold hold = currentHoldBlocking(fiber);
        if (hold == null) {
            ThreadState.Kind kind = fiber.waitsFor(WaitReason.SLEEP) ? ThreadState.Kind.SLEEP : ThreadState.Kind.WAIT;
            return new ThreadState(kind, stack, Optional.empty(), fiber.task.origin());
        }
        LockHolder holder = new LockHolder(hold.lockedAt, lastWaitStackOf(hold.holder), statusOf(hold.holder, fiber));
        return new ThreadState(ThreadState.Kind.LOCK, stack, Optional.of(holder), fiber.task.origin());
    }

    private LockHolder.Status statusOf(Fiber holder, Fiber waiter) {
        if (holder == waiter) {
            return LockHolder.Status.SAME_THREAD;
        }
        // An idle thread counts as ended: a pool's thread outlives the task that has forgotten to release a lock.
        boolean isAtWork = holder.isAlive() && !lastWaitStackOf(holder).isEmpty();
        return isAtWork ? LockHolder.Status.ALIVE : LockHolder.Status.ENDED;
    }

    private List<Frame> lastWaitStackOf(Fiber fiber) {
        return lastWaitStacks.getOrDefault(fiber, List.of());
    }
}
