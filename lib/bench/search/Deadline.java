package bench.search;

import module java.base;

/**
 * A moment in real time at which a search ends.
 *
 * @param nanos that moment as a value of {@link System#nanoTime}
 */
public record Deadline(long nanos) {

    /** Returns the deadline that is this long from now. */
    public static Deadline in(Duration time) {
        return new Deadline(System.nanoTime() + time.toNanos());
    }

    public boolean hasPassed() {
        return System.nanoTime() - nanos > 0; // unlike a direct comparison, this survives an overflow of nanoTime
    }
}
