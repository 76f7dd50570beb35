package bench.node.threads;

import module java.base;

/** What a thread has done since it last waited for something, or took a new task. A stall is no such wait. */
public final class ThreadProgress {
    /** A small handler passes about half as many sites, so the map rarely has to grow. */
    private static final int USUAL_SITES = 48;

    public final long beginNanos;
    long iterations;
    long polls;
    long caughtExceptions;

    /** The sites that it has passed in its current slice of iterations. */
    long accesses;

    /** The sum of the weights that {@code PctStrategy} has given its steps. */
    public double steps;

    /** Whether it has released a lock since its last step. */
    public boolean hasJustUnlocked;

    private final Map<Integer, Integer> passes = HashMap.newHashMap(USUAL_SITES);

    ThreadProgress(long beginNanos) {
        this.beginNanos = beginNanos;
    }

    /** Returns 1 when it is first called for a site, then 2, and so on. */
    public int countPass(int site) {
        return passes.merge(site, 1, Integer::sum);
    }
}
