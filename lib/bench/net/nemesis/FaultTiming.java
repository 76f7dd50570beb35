package bench.net.nemesis;

import module java.base;

/**
 * The times of aimed faults and late messages in one run.
 *
 * @param intervalNanos how long a usual fault lasts, on average
 * @param endNanos      when all faults have ended, and all held messages have arrived
 * @param isChaotic     whether a fault may follow another before that has ended, and messages are held
 */
public record FaultTiming(long intervalNanos, long endNanos, boolean isChaotic) {

    private static final long MIN_NANOS = 1_000_000;

    /** A fault that is meant to be long must begin early. */
    private static final long MAX_WAIT_NANOS = 1_000_000_000;

    /** Some bugs need several faults within one election, and others need commits between two faults. */
    private static final List<Integer> CHAOTIC_FAULTS_PER_INTERVAL = List.of(1, 3, 5);

    /** Clients work on for the last tenth of their time, while nodes catch up. */
    public static FaultTiming of(long nowNanos, long workNanos, long intervalNanos, boolean isChaotic) {
        return new FaultTiming(intervalNanos, nowNanos + workNanos - workNanos / 10, isChaotic);
    }

    /** The mean time until the next fault begins, for a whole run. */
    long drawMeanWait(RandomGenerator random) {
        return isChaotic
                ? intervalNanos / oneOf(CHAOTIC_FAULTS_PER_INTERVAL, random)
                : Math.min(intervalNanos, MAX_WAIT_NANOS);
    }

    /** A length of up to twice the interval. */
    long drawUsual(RandomGenerator random) {
        return random.nextLong(MIN_NANOS, 2 * intervalNanos);
    }

    /** A length from the same range, on a logarithmic scale. */
    long drawAnyScale(RandomGenerator random) {
        return (long) (MIN_NANOS * StrictMath.pow(2.0 * intervalNanos / MIN_NANOS, random.nextDouble()));
    }

    static <T> T oneOf(List<T> choices, RandomGenerator random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
