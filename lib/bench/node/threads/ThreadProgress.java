package bench.node.threads;

import module java.base;

/**
 * Counts what a thread has done in its current stretch of work, which begins when the thread ends a wait or takes a new
 * task. A stall or other preemption does not begin a new stretch.
 *
 * <p>The {@link Preemptor} uses the counts to notice that a thread loops without waiting. A {@link StallStrategy}
 * uses them to spread stalls over the stretch.
 */
public final class ThreadProgress {
    /**
     * The initial capacity of {@link #passes}. A small handler passes about half this many stall sites, so the map
     * rarely has to grow.
     */
    private static final int EXPECTED_SITES = 48;

    /** When the stretch began, by the node's clock. */
    public final long beginNanos;

    /** The iterations of all loops. */
    long iterations;

    /** How often the thread has checked for something that only time or another thread can change. */
    long polls;

    long caughtExceptions;

    /** How many stall sites the thread has passed in its current time slice. */
    long stepsInSlice;

    /** Whether the thread's last operation on a lock was a release, and no strategy has asked about that since. */
    boolean hasJustUnlocked;

    /** The sum of the weights given to {@link #addWeightedStep}. */
    private double weightedSteps;

    /** How often the thread has passed each stall site, by the number of the site. */
    private final Map<Integer, Integer> passes = HashMap.newHashMap(EXPECTED_SITES);

    ThreadProgress(long beginNanos) {
        this.beginNanos = beginNanos;
    }

    /** Counts that the thread passes a stall site. Returns 1 for its first pass of that site, then 2, and so on. */
    public int countPass(int site) {
        return passes.merge(site, 1, Integer::sum);
    }

    /** Counts a step with the weight that a strategy gives it. Returns the sum of all weights so far. */
    public double addWeightedStep(double weight) {
        weightedSteps += weight;
        return weightedSteps;
    }

    /** Returns whether the thread has just released a lock, and clears that flag. */
    public boolean takeJustUnlocked() {
        boolean hadJustUnlocked = hasJustUnlocked;
        hasJustUnlocked = false;
        return hadJustUnlocked;
    }
}
