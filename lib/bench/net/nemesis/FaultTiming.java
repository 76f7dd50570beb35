package bench.net.nemesis;

import module java.base;

/**
 * How often the faults of {@link AimedFaults} and the delays of {@link LateMessages} begin in one run, and how long
 * they last.
 *
 * @param intervalNanos how long a usual fault lasts, on average: {@code --nemesis-interval}
 * @param endNanos      the end of the fault phase, by which all faults have ended, and all held messages have arrived
 * @param isChaotic     whether this is a chaos run ({@code --chaos}), in which faults may overlap, and messages are
 *                      delayed, too
 */
public record FaultTiming(long intervalNanos, long endNanos, boolean isChaotic) {

    /** The shortest length that is drawn: the time for about three deliveries. */
    private static final long MIN_LENGTH_NANOS = 1_000_000;

    /** Limits the mean wait for a fault. A fault that is meant to be long must begin early to fit into the run. */
    private static final long MAX_MEAN_WAIT_NANOS = 1_000_000_000;

    /**
     * Each chaos run draws one of these. Some bugs need several faults within one election, and others need commits
     * between two faults.
     */
    private static final List<Integer> CHAOTIC_FAULTS_PER_INTERVAL = List.of(1, 3, 5);

    /** The last tenth of the clients' time has no faults, so that they go on working while the nodes catch up. */
    private static final int FAULT_FREE_DIVISOR = 10;

    /** Returns the timing for a run whose clients begin now, and work for {@code workNanos}. */
    public static FaultTiming of(long nowNanos, long workNanos, long intervalNanos, boolean isChaotic) {
        long faultFreeNanos = workNanos / FAULT_FREE_DIVISOR;
        return new FaultTiming(intervalNanos, nowNanos + workNanos - faultFreeNanos, isChaotic);
    }

    /** Returns the mean time between the beginnings of two faults. It is drawn once for a whole run. */
    long drawMeanWaitNanos(RandomGenerator random) {
        if (isChaotic) {
            return intervalNanos / Draws.oneOf(CHAOTIC_FAULTS_PER_INTERVAL, random);
        }
        return Math.min(intervalNanos, MAX_MEAN_WAIT_NANOS);
    }

    /** Returns the length of a fault or a delay, uniformly distributed between 1 ms and twice the interval. */
    long drawUsualNanos(RandomGenerator random) {
        return random.nextLong(MIN_LENGTH_NANOS, 2 * intervalNanos);
    }

    /** Returns a length between 1 ms and twice the interval, where 1 to 10 ms is as likely as 100 to 1,000 ms. */
    long drawLogScaleNanos(RandomGenerator random) {
        double maxToMinRatio = 2.0 * intervalNanos / MIN_LENGTH_NANOS;
        return (long) (MIN_LENGTH_NANOS * StrictMath.pow(maxToMinRatio, random.nextDouble()));
    }
}
