package bench.node.threads;

import module java.base;

/** Where the threads of a run may stall. A line is named as in {@code Node.java:12}. */
public sealed interface StallPlaces {

    /** The seed chooses them. */
    record Drawn() implements StallPlaces {
    }

    /** The seed chooses them, and the listener gets the line of each stall. */
    record Watched(Consumer<String> listener) implements StallPlaces {
    }

    /** Only on these lines. */
    record Listed(List<String> lines) implements StallPlaces {
    }

    /** At every place, but only the threads with these numbers. That needs no stress. */
    record InThreads(IntPredicate numbers) implements StallPlaces {
    }
}
