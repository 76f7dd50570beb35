package bench.node.threads;

import module java.base;

/** Finds the node to which the calling thread belongs. Rewritten code calls static hooks, which all need that node. */
final class NodeLookup {
    /** The node to which a thread belongs. Threads that the JDK starts inherit it, and so can be detected. */
    private static final InheritableThreadLocal<ThreadedNode> CURRENT = new InheritableThreadLocal<>();

    /** A power of two, so that a mask can select the slot. */
    private static final int CACHE_SLOTS = 256;

    /**
     * Caches {@link #CURRENT}, indexed by the low bits of a thread's id. Every hook asks for the node, and an array is
     * faster than a thread-local variable. An entry is only a guess, which is verified before use.
     */
    private static final ThreadedNode[] CURRENT_CACHE = new ThreadedNode[CACHE_SLOTS];

    private NodeLookup() {}

    static void bindCurrentThread(ThreadedNode node) {
        CURRENT.set(node);
    }

    /**
     * Returns the node of the calling thread, or null for a thread of the bench. Aborts the simulation if the caller
     * has inherited a node, but is not one of its simulated threads.
     */
    static ThreadedNode ofCurrentThread() {
        int slot = (int) Thread.currentThread().threadId() & (CACHE_SLOTS - 1);
        ThreadedNode cached = CURRENT_CACHE[slot];
        if (cached != null && cached.isCallersTurn()) {
            return cached;
        }

        ThreadedNode node = CURRENT.get();
        if (node != null) {
            node.requireSimulatedThread();
            CURRENT_CACHE[slot] = node.scheduler.hasStopped() ? null : node;
        }
        return node;
    }

    /** Forgets all cached nodes, so that a node that has ended can be garbage-collected. */
    static void clearCache() {
        Arrays.fill(CURRENT_CACHE, null);
    }
}
