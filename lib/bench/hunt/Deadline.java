package bench.hunt;

import module java.base;

/** A moment in real time at which a search ends. */
record Deadline(long nanos) {

    static Deadline in(Duration time) {
        return new Deadline(System.nanoTime() + time.toNanos());
    }

    /** This one, unless it leaves less time than that. */
    Deadline orAfter(Duration time) {
        return leaves(time) ? this : in(time);
    }

    boolean leaves(Duration time) {
        return nanos - System.nanoTime() >= time.toNanos();
    }

    boolean isOver() {
        return System.nanoTime() - nanos > 0;
    }
}
