package bench.search;

import module java.base;

/** A moment in real time at which a search ends. */
public record Deadline(long nanos) {

    public static Deadline in(Duration time) {
        return new Deadline(System.nanoTime() + time.toNanos());
    }

    public boolean isOver() {
        return System.nanoTime() - nanos > 0;
    }
}
