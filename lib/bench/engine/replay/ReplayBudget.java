package bench.engine.replay;

/**
 * Limits the total work of a replay that records source lines and stacks.
 *
 * <p>Recording makes a node's code up to a thousand times slower, so a node that spins on the clock for a second would
 * keep a replay busy for minutes. The work is counted instead of timed, so that a failure gets its source lines on
 * every machine or on none.
 *
 * <p>All costs are estimates in nanoseconds, for a slow core. The threads of a replay run one at a time, so spending
 * needs no lock.
 */
public final class ReplayBudget {

    /**
     * Eight seconds, twice as long as the longest ordinary replay. That replay follows one write through the cluster,
     * and copies the nodes' state around every turn on the way. See {@link StateBudget}.
     */
    private static final long MAX_NANOS = 8_000_000_000L;

    /** The cost of recording that one source line was executed. */
    private static final long LINE_NANOS = 200;

    /** The cost of reading one stack trace. */
    private static final long STACK_NANOS = 20_000;

    /** The cost of switching to a node and back, and of keeping the record of its turn. */
    private static final long TURN_NANOS = 50_000;

    /** The fixed cost of copying a node's state and comparing it with the previous copy. */
    private static final long READING_NANOS = 20_000;

    /** The further cost of each value in such a copy. */
    private static final long VALUE_NANOS = 2_000;

    private volatile long spentNanos;
    private Runnable whenExhausted = () -> {};

    /** Sets the action that stops the replay. It runs once, perhaps on a node's thread in the middle of a turn. */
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

    /** Charges one copy of a node's state that has this many values, as {@link StateBudget} counts them. */
    void spendOnStateCopy(long values) {
        spend(READING_NANOS + values * VALUE_NANOS);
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

    /**
     * Whether half of the budget is spent. The other half is reserved for recording lines, and for copying the state
     * around the most important turns.
     */
    boolean isRunningShort() {
        return spentNanos > MAX_NANOS / 2;
    }

    /** Whether the replay was given up. What it has recorded is then incomplete, and must not be shown. */
    public boolean isExhausted() {
        return spentNanos > MAX_NANOS;
    }
}
