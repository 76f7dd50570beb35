package bench.run.client;

import module java.base;
import bench.run.stress.Stress;

/**
 * Says when the next operation of clients is due. The pause before it is uniform between 0 and twice the mean, as in
 * Jepsen. Under {@link Stress}, operations come in bursts, with the same mean.
 */
final class Stagger {

    /** How many operations there are in a burst, on average. */
    private static final int BURST = 12;

    private final RandomGenerator random;
    private final long meanNanos;
    private final boolean inBursts;
    private long dueNanos;
    /** How much too early this burst has begun. The pause after it is that much longer. */
    private long aheadNanos;
    private boolean mayHurry;

    /** @param meanNanos 0 for no pauses */
    Stagger(RandomGenerator random, long meanNanos, boolean inBursts) {
        this.random = random;
        this.meanNanos = meanNanos;
        this.inBursts = inBursts;
    }

    long dueNanos() {
        return dueNanos;
    }

    void noteOperation(long nanos) {
        dueNanos = nanos;
        if (meanNanos > 0 && !inBursts) {
            dueNanos += random.nextLong(2 * meanNanos);
        } else if (meanNanos > 0 && random.nextInt(BURST) == 0) {
            dueNanos += random.nextLong(2 * meanNanos) * BURST + aheadNanos;
            mayHurry = aheadNanos == 0;
            aheadNanos = 0;
        }
    }

    /** Lets the next burst begin at this earlier time, unless the last one was early, too. Says whether it does. */
    boolean hurry(long nanos) {
        boolean hurries = mayHurry && nanos < dueNanos;
        if (hurries) {
            aheadNanos = dueNanos - nanos;
            dueNanos = nanos;
            mayHurry = false;
        }
        return hurries;
    }
}
