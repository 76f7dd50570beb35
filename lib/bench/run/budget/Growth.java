package bench.run.budget;

/**
 * Tells a quantity that keeps growing from one that is only high. It counts rises: samples that are clearly above the
 * peak so far. For example, the samples 100, 500, 500, 510 have two rises, and 100, 120, 150, 200 have four.
 */
final class Growth {

    /** A sample is a rise if it exceeds the peak by this factor. A smaller increase may be noise. */
    private static final double MIN_RISE_FACTOR = 1.1;

    /** A quantity that jumps once rises in at most two samples, because the jump may fall inside the first of them. */
    private static final int MAX_RISES_OF_ONE_JUMP = 2;

    /** This many rises count as growth without end. A lower number stops a run sooner, but on weaker evidence. */
    private static final int SUSTAINED_RISES = 6;

    /**
     * A value of at least this fraction of the peak is still near the peak. Sustained growth began below that fraction,
     * so a quantity that has fallen back to its old level is not near the peak.
     */
    private static final double NEAR_PEAK_FRACTION = 0.7;

    /** The value of the last rise. */
    private long peak;

    private int rises;

    void sample(long value) {
        if (value > MIN_RISE_FACTOR * peak) {
            peak = value;
            rises++;
        }
    }

    boolean isNearPeak(long value) {
        return value >= NEAR_PEAK_FRACTION * peak;
    }

    /** Whether the quantity has risen more often than a single jump explains. */
    boolean hasBegunToGrow() {
        return rises > MAX_RISES_OF_ONE_JUMP;
    }

    /** Whether the quantity has risen so often that it counts as growing without end. */
    boolean isSustained() {
        return rises >= SUSTAINED_RISES;
    }
}
