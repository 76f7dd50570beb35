package bench.run.client;

import module java.base;

/** Decides when the clients' next operation is due, like Jepsen's {@code gen/stagger}. */
public interface Stagger {

    long dueNanos();

    /** Called when an operation begins. */
    void noteOperation(long nanos);

    /** Offers to begin the next operation at this earlier time. Returns whether it is due then. */
    default boolean hurry(long nanos) {
        return false;
    }

    /** Whether a phase goes on until its time limit, even if no further operation is due before that. */
    default boolean lastsUntilLimit() {
        return false;
    }

    /** Jepsen's pauses: uniform between 0 and twice the mean. */
    final class Uniform implements Stagger {

        private final RandomGenerator random;
        private final long meanNanos;
        private long dueNanos;

        /** @param meanNanos 0 for no pauses */
        public Uniform(RandomGenerator random, long meanNanos) {
            this.random = random;
            this.meanNanos = meanNanos;
        }

        @Override
        public long dueNanos() {
            return dueNanos;
        }

        @Override
        public void noteOperation(long nanos) {
            dueNanos = nanos + (meanNanos > 0 ? random.nextLong(2 * meanNanos) : 0);
        }
    }
}
