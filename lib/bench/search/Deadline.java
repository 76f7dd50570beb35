package bench.search;

import module java.base;

/** A moment in real time at which a search ends. */
public record Deadline(long nanos) {

    public static Deadline in(Duration time) {
        return new Deadline(System.nanoTime() + time.toNanos());
    }

    /** This one, unless it leaves less time than that. */
    public Deadline orAfter(Duration time) {
        return leaves(time) ? this : in(time);
    }

    public boolean leaves(Duration time) {
        return nanos - System.nanoTime() >= time.toNanos();
    }

    public boolean isOver() {
        return System.nanoTime() - nanos > 0;
    }
}
