package bench.node.threads;

/** Decides where the threads of one node stall, and for how long. */
public interface StallStrategy {

    /** Makes the strategy of each node of a run. Most of them stall only if the run is under stress. */
    interface Factory {
        StallStrategy create(ThreadedNode node, boolean isStressed);
    }

    /**
     * Is told of each step that a thread makes. Returns for how long it should stall before this one, or 0.
     *
     * @param site the number of a place in the program; see {@code StallSites}
     */
    long nanosBefore(Fiber fiber, int site);

    /** The stall that was last asked for begins. None does where a thread has a real lock. */
    default void begins(Fiber fiber, long nanos) {}
}
