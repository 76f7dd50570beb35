package bench.node.threads;

/**
 * Decides where the threads of one node stall, and for how long.
 *
 * <p>In a <em>stall</em>, a thread is held up for some virtual time, so that other threads overtake it. That exposes
 * races. A thread can stall only at a <em>site</em>, which is a place before an instruction that may touch shared
 * state. Each time that a thread passes a site is a <em>step</em>.
 */
public interface StallStrategy {

    /** Creates the strategy for each node of a run. */
    interface Factory {
        /**
         * Returns the strategy for a node that is being created.
         *
         * @param isStressed whether the run asks for stalls, as with {@code --stress}; most strategies need that
         */
        StallStrategy create(ThreadedNode node, boolean isStressed);
    }

    /**
     * Returns how long a thread should stall before its next step, in nanoseconds, or 0 for no stall. This is called
     * for every step while the node has more than one thread.
     *
     * @param site the number that identifies the site; it is the same in every run of a program
     */
    long nanosBefore(Fiber fiber, int site);

    /**
     * Reports that the stall which {@link #nanosBefore} has just asked for begins. The request is ignored, and this is
     * not called, if the thread holds a real lock inside the JDK.
     */
    default void begins(Fiber fiber, long nanos) {}
}
