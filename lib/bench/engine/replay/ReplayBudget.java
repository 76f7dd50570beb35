package bench.engine.replay;

/**
 * Limits the work of a whole replay. Recording makes a node's code up to a thousand times slower, so a node that spins
 * on the clock for a second would keep a replay busy for minutes. The work is counted, and not timed, so that a failure
 * has its source lines on every machine or on none.
 *
 * <p>The costs are estimates in nanoseconds, for a slow core. The threads of a replay take turns in spending them.
 */
public final class ReplayBudget {
    /** Eight seconds: twice what a {@link StateBudget} allows for following a write, the longest ordinary replay. */
    private static final long MAX_NANOS = 8_000_000_000L;

    private static final long LINE_NANOS = 200;
    private static final long STACK_NANOS = 20_000;

    /** Switching to a node and back, and keeping the record of its turn. */
    private static final long TURN_NANOS = 50_000;

    /** What it costs to copy a node's state and compare it, apart from its values and files. */
    private static final long READING_NANOS = 20_000;

    private static final long VALUE_NANOS = 2_000;
    private static final long FILE_NANOS = 50_000;

    private volatile long spentNanos;
    private Runnable whenExhausted = () -> {};

    /** Sets what stops the replay. It runs once, perhaps on a thread of a node, in the middle of its turn. */
    void whenExhausted(Runnable action) {
        whenExhausted = action;
    }

    void spendOnLine() {
        spend(LINE_NANOS);
    }

    void spendOnStack() {
        spend(STACK_NANOS);
    }

    void spendOnTurn() {
        spend(TURN_NANOS);
    }

    void spendOnReading(long values, int files) {
        spend(READING_NANOS + values * VALUE_NANOS + files * FILE_NANOS);
    }

    private void spend(long nanos) {
        if (isExhausted()) {
            return;
        }
        spentNanos += nanos;
        if (isExhausted()) {
            whenExhausted.run();
        }
    }

    /** Whether half of it is spent. The rest is kept for the lines, and for the fields of the main steps. */
    boolean isRunningShort() {
        return spentNanos > MAX_NANOS / 2;
    }

    /** Whether the replay was given up. What it has recorded is then incomplete, and must not be shown. */
    public boolean isExhausted() {
        return spentNanos > MAX_NANOS;
    }
}
