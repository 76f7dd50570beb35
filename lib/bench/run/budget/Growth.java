package bench.run.budget;

/** Tells a quantity that keeps growing from one that is only high, by counting how often it reaches a new peak. */
final class Growth {

    /** A smaller rise may be noise. */
    private static final double MIN_FACTOR = 1.1;

    /** A quantity that jumps once rises in at most two samples. */
    private static final int RISES_OF_A_JUMP = 2;

    private static final int SUSTAINED_RISES = 6;

    /** Above the share of its peak at which sustained growth began. */
    private static final double NEAR_PEAK = 0.7;

    private long peak;
    private int rises;

    void sample(long value) {
        if (value > MIN_FACTOR * peak) {
            peak = value;
            rises++;
        }
    }

    boolean isNearPeak(long value) {
        return value >= NEAR_PEAK * peak;
    }

    boolean hasBegun() {
        return rises > RISES_OF_A_JUMP;
    }

    boolean isSustained() {
        return rises >= SUSTAINED_RISES;
    }
}
