package bench.node.jvm;

import module java.base;

/** Remembers the threads of nodes that were stopped in their turn. One that loops inside the JDK cannot be ended. */
public final class AbandonedThreads {

    private static final Set<Thread> THREADS = Collections.newSetFromMap(new WeakHashMap<>());

    private AbandonedThreads() {}

    public static synchronized void add(List<Thread> threads) {
        THREADS.addAll(threads);
    }

    /** Whether a thread that was abandoned since the last call still runs. */
    public static synchronized boolean pollRunning() {
        boolean isRunning = THREADS.stream().anyMatch(thread -> thread.getState() == Thread.State.RUNNABLE);
        THREADS.clear();
        return isRunning;
    }
}
