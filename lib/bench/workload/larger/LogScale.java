package bench.workload.larger;

import module java.base;

/** Draws whole numbers on a logarithmic scale: 1 to 9 are as likely as 10 to 99. */
public final class LogScale {

    private LogScale() {}

    /** Both bounds are included, and positive. */
    public static int draw(RandomGenerator random, int min, int max) {
        return (int) (min * StrictMath.pow((max + 1.0) / min, random.nextDouble()));
    }
}
