package bench.search.swarm;

import module java.base;

/** How long to go on with runs. Where they are slow it is longer, because a few runs show little, and none nothing. */
public final class TimeBudget {

    private static final int FEWEST_RUNS = 20;

    private final Duration time;
    private final long beginNanos = System.nanoTime();

    public TimeBudget(Duration time) {
        this.time = time;
    }

    /** @param runs how many have ended */
    public boolean isOver(int runs) {
        int times = runs >= FEWEST_RUNS ? 1 : runs > 0 ? 2 : 4;
        return System.nanoTime() - beginNanos > times * time.toNanos();
    }
}
