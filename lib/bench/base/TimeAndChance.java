package bench.base;

import module java.base;

/** Where a command gets the time and its seeds. These are all that makes two simulated tests differ. */
public enum TimeAndChance {

    /** What users get: seeds are random, and deadlines are in real time. */
    REAL,

    /** What the project's own tests get: the seed is fixed, and only counted work brings a deadline nearer. */
    REPEATABLE;

    private static final long FIXED_SEED = 1;

    /** Users type seeds, so these have at most six digits. */
    private static final long SEED_BOUND = 1_000_000;

    /** Returns the seed for a test to which the user has given none. */
    public long newSeed() {
        return switch (this) {
            case REAL -> ThreadLocalRandom.current().nextLong(SEED_BOUND);
            case REPEATABLE -> FIXED_SEED;
        };
    }

    /** Returns the deadline that is this long from now. Several threads may use it at once. */
    public Deadline deadlineIn(Duration time) {
        return switch (this) {
            case REAL -> {
                Stopwatch stopwatch = startStopwatch();
                yield () -> stopwatch.elapsed().compareTo(time) > 0;
            }
            case REPEATABLE -> new WorkDeadline(time);
        };
    }

    /** Begins to measure real time. The result is for the user to read, and must not decide anything. */
    public Stopwatch startStopwatch() {
        long startNanos = System.nanoTime();
        return () -> Duration.ofNanos(System.nanoTime() - startNanos);
    }

    /** Tells how much real time has passed since its start. */
    public interface Stopwatch {
        Duration elapsed();
    }

    private static final class WorkDeadline implements Deadline {

        private double millisLeft;

        WorkDeadline(Duration time) {
            this.millisLeft = time.toMillis();
        }

        @Override
        public synchronized boolean hasPassed() {
            return millisLeft <= 0;
        }

        @Override
        public synchronized void countWork(double millis) {
            millisLeft -= millis;
        }
    }
}
