package bench.node.jvm;

import module java.base;

/**
 * Remembers the threads of in-process nodes that were cancelled or killed in the middle of a turn.
 *
 * <p>Such a thread usually stops at the next check in its rewritten code. But a thread that loops inside the JDK cannot
 * be stopped, and keeps using a CPU. A long-lived JVM asks this class to learn whether it has such a thread.
 */
public final class AbandonedThreads {

    private static final Set<Thread> THREADS = Collections.newSetFromMap(new WeakHashMap<>());

    private AbandonedThreads() {}

    public static synchronized void add(List<Thread> threads) {
        THREADS.addAll(threads);
    }

    /** Returns whether any thread that was added since the last call is still running, and forgets them all. */
    public static synchronized boolean clearAndCheckAnyRunning() {
        boolean isAnyRunning = THREADS.stream().anyMatch(thread -> thread.getState() == Thread.State.RUNNABLE);
        THREADS.clear();
        return isAnyRunning;
    }
}
