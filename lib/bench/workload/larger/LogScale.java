package bench.workload.larger;

import module java.base;

/** Draws whole numbers on a logarithmic scale: a number from 1 to 9 is as likely as one from 10 to 99. */
public final class LogScale {

    private LogScale() {}

    /** Returns a number from {@code min} to {@code max}. Both bounds are included, and must be positive. */
    public static int draw(RandomGenerator random, int min, int max) {
        double ratio = (max + 1.0) / min; // 1 more, because the cast rounds down
        return (int) (min * StrictMath.pow(ratio, random.nextDouble()));
    }
}
