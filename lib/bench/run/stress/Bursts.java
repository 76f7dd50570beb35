package bench.run.stress;

import module java.base;
import bench.run.client.Stagger;

/** Lets operations begin in bursts: several in the same nanosecond, then a longer pause, at the same mean rate. */
final class Bursts implements Stagger {

    private final RandomGenerator random;
    private final long meanNanos;
    private final int meanSize;
    private long dueNanos;

    /** How much too early this burst has begun. The pause after it is that much longer. */
    private long aheadNanos;

    private boolean mayHurry;

    /**
     * @param meanNanos 0 for no pauses
     * @param meanSize  the number of operations in a burst
     */
    Bursts(RandomGenerator random, long meanNanos, int meanSize) {
        this.random = random;
        this.meanNanos = meanNanos;
        this.meanSize = meanSize;
    }

    @Override
    public long dueNanos() {
        return dueNanos;
    }

    @Override
    public void noteOperation(long nanos) {
        dueNanos = nanos;
        if (meanNanos > 0 && random.nextInt(meanSize) == 0) {
            dueNanos += random.nextLong(2 * meanNanos) * meanSize + aheadNanos;
            mayHurry = aheadNanos == 0;
            aheadNanos = 0;
        }
    }

    /** Accepts unless the last burst was early, too. */
    @Override
    public boolean hurry(long nanos) {
        boolean hurries = mayHurry && nanos < dueNanos;
        if (hurries) {
            aheadNanos = dueNanos - nanos;
            dueNanos = nanos;
            mayHurry = false;
        }
        return hurries;
    }

    /** If the faults ended with the last burst, its messages would still get through. */
    @Override
    public boolean lastsUntilLimit() {
        return true;
    }
}
