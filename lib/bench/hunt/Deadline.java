package bench.hunt;

import module java.base;

/** A moment in real time at which a search ends. */
record Deadline(long nanos) {

    static Deadline in(Duration time) {
        return new Deadline(System.nanoTime() + time.toNanos());
    }

    /** This one, unless it leaves less time than that. */
    Deadline orAfter(Duration time) {
        Deadline other = in(time);
        return other.nanos - nanos > 0 ? other : this;
    }

    boolean isOver() {
        return System.nanoTime() - nanos > 0;
    }
}
