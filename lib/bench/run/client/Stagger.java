package bench.run.client;

import module java.base;

/** Decides when the clients' next operation is due, like Jepsen's {@code gen/stagger}. */
public interface Stagger {

    /** Returns the time at which the next operation may begin. That time may have passed already. */
    long dueNanos();

    /** Notes that an operation begins at this time, and decides when the next one is due. */
    void noteOperation(long nanos);

    /** Offers to begin the next operation at this earlier time. Returns whether the offer was accepted. */
    default boolean hurry(long nanos) {
        return false;
    }

    /** Whether a phase goes on until its time limit, even if no further operation is due before that. */
    default boolean lastsUntilLimit() {
        return false;
    }

    /** Pauses after each operation as Jepsen does: for a uniformly random time between 0 and twice the mean. */
    final class Uniform implements Stagger {

        private final RandomGenerator random;
        private final long meanPauseNanos;
        private long dueNanos;

        /** Creates pauses of this mean length. A mean of 0 gives no pauses, and draws no random numbers. */
        public Uniform(RandomGenerator random, long meanPauseNanos) {
            this.random = random;
            this.meanPauseNanos = meanPauseNanos;
        }

        @Override
        public long dueNanos() {
            return dueNanos;
        }

        @Override
        public void noteOperation(long nanos) {
            long pauseNanos = meanPauseNanos > 0 ? random.nextLong(2 * meanPauseNanos) : 0;
            dueNanos = nanos + pauseNanos;
        }
    }
}
