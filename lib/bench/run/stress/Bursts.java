package bench.run.stress;

import module java.base;
import bench.run.client.Stagger;

/**
 * Lets the clients' operations begin in bursts: several in the same nanosecond, and then a longer pause. Requests
 * overlap much more often that way, although the mean rate stays the same.
 */
final class Bursts implements Stagger {

    private final RandomGenerator random;
    private final long meanPauseNanos;
    private final int meanBurstSize;
    private long dueNanos;

    /** How much too early the current burst has begun. The pause after it is that much longer, to keep the rate. */
    private long aheadNanos;

    /** Whether the next burst may begin early. Two bursts in a row must not. */
    private boolean mayHurry;

    /**
     * Creates the schedule for one phase of a run.
     *
     * @param meanPauseNanos the mean time per operation; 0 for no pauses
     * @param meanBurstSize the mean number of operations in a burst
     */
    Bursts(RandomGenerator random, long meanPauseNanos, int meanBurstSize) {
        this.random = random;
        this.meanPauseNanos = meanPauseNanos;
        this.meanBurstSize = meanBurstSize;
    }

    @Override
    public long dueNanos() {
        return dueNanos;
    }

    @Override
    public void noteOperation(long nanos) {
        dueNanos = nanos;
        if (meanPauseNanos <= 0) {
            return;
        }
        boolean endsBurst = random.nextInt(meanBurstSize) == 0;
        if (endsBurst) {
            long pauseNanos = random.nextLong(2 * meanPauseNanos) * meanBurstSize;
            dueNanos += pauseNanos + aheadNanos;
            mayHurry = aheadNanos == 0;
            aheadNanos = 0;
        }
    }

    /** Moves the next burst to this earlier time, unless the last burst was early, too. */
    @Override
    public boolean hurry(long nanos) {
        if (!mayHurry || nanos >= dueNanos) {
            return false;
        }
        aheadNanos = dueNanos - nanos;
        dueNanos = nanos;
        mayHurry = false;
        return true;
    }

    /** Always true. Otherwise the faults would end right after the last burst, and miss the messages it causes. */
    @Override
    public boolean lastsUntilLimit() {
        return true;
    }
}
