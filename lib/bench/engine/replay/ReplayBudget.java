package bench.engine.replay;

import module java.base;
import bench.engine.CostModel;
import bench.engine.replay.NodeTimeline.Step;
import bench.history.Event;

/**
 * Limits the work of a replay that records source lines, stacks and fields.
 *
 * <p>Recording makes a node's code up to a thousand times slower, so a node that spins on the clock for a second would
 * keep a replay busy for minutes. The work is counted instead of timed, so that a failure gets its source lines on
 * every machine or on none.
 *
 * <p>All costs are estimates in nanoseconds, for a slow core. The threads of a replay run one at a time, so spending
 * needs no lock.
 */
public final class ReplayBudget {

    /** For a trace that needs every node, such as that of a shrunk run. Most of those take a fraction of this. */
    public static final Duration LONG = Duration.ofSeconds(8);

    /** For a few steps of a large run. Shrinking gives a better trace than a longer replay would. */
    public static final Duration SHORT = Duration.ofSeconds(2);

    /** For the sample of a profile. Every test that passes may pay for it. */
    public static final Duration SAMPLE = Duration.ofSeconds(1);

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

    /** The further cost of each file on the node's disk. */
    private static final long FILE_NANOS = 50_000;

    /** A turn that is watched may always spend this much: enough for some lines of a node with 1,000 entries. */
    private static final long NANOS_PER_WATCHED_TURN = 30_000_000;

    /** A message that a node sends costs this many times as much as in a plain run, because its stack is recorded. */
    private static final int OUTPUT_COST_FACTOR = 3;

    /** Copies of state may use this fraction of the budget. */
    private static final double COPY_FRACTION = 0.5;

    /** This fraction is kept for the copies of each node that is still to be replayed: enough for its first turns. */
    private static final double FRACTION_PER_LATER_NODE = 0.0125;

    /** In a large cluster, the first and most important node still gets this fraction for its copies. */
    private static final double MIN_COPY_FRACTION = 0.125;

    private static final double NANOS_PER_MILLI = 1e6;

    private final long maxNanos;
    private final CostModel costs;
    private volatile long spentNanos;
    private Runnable whenExhausted = () -> {};
    private boolean hasRefusedCopy;
    private double copyFraction = COPY_FRACTION;

    /** @param costs the costs of starting a node, and of its messages */
    public ReplayBudget(Duration work, CostModel costs) {
        this.maxNanos = work.toNanos();
        this.costs = costs;
    }

    /** Returns an unspent budget of the same size. */
    ReplayBudget fresh() {
        return new ReplayBudget(Duration.ofNanos(maxNanos), costs);
    }

    /** Sets the action that stops the replay. It runs once, perhaps on a node's thread in the middle of a turn. */
    void whenExhausted(Runnable action) {
        whenExhausted = action;
    }

    /** Keeps some work for the nodes after the current one, so that the idle turns of the first nodes cannot use it. */
    void reserveFor(int laterNodes) {
        copyFraction = Math.max(MIN_COPY_FRACTION, COPY_FRACTION - laterNodes * FRACTION_PER_LATER_NODE);
    }

    /** Charges a node's start, or a message that it receives or sends. Its other steps cost next to nothing. */
    void spendOnStep(Step step) {
        if (step.event() instanceof Event.Send send) {
            double millis = (step.isOutput() ? OUTPUT_COST_FACTOR : 1) * costs.messageMillis(send.body().length());
            spend((long) (millis * NANOS_PER_MILLI));
        } else if (step.event() instanceof Event.NodeChange change && change.state() == Event.State.STARTED) {
            spend((long) (costs.startMillis() * NANOS_PER_MILLI));
        }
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

    /** Charges one copy of a node's state. */
    void spendOnStateCopy(int values, int files) {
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

    long spentNanos() {
        return spentNanos;
    }

    /**
     * Returns whether the state may be copied for a turn that is not essential, and remembers a refusal. Copies grow
     * with the length of the run times the size of the state. So they end when half of the budget is spent, which
     * leaves the other half for the lines, and for the state around the most important turns.
     */
    boolean admitCopy() {
        boolean isRunningShort = spentNanos > copyFraction * maxNanos;
        if (isRunningShort) {
            hasRefusedCopy = true;
        }
        return !isRunningShort;
    }

    /**
     * Returns whether the state may be copied after one more line of a watched turn, and remembers a refusal.
     *
     * @param spentBeforeTurn the value of {@link #spentNanos} when the turn began
     */
    boolean admitCopyInTurn(long spentBeforeTurn) {
        return spentNanos - spentBeforeTurn <= NANOS_PER_WATCHED_TURN || admitCopy();
    }

    /** Whether any changes of fields, or their lines, were left out to save work. */
    public boolean hasRefusedCopy() {
        return hasRefusedCopy;
    }

    /** Whether the budget is used up. The replay has then ended early, and has dropped its unfinished turn. */
    public boolean isExhausted() {
        return spentNanos > maxNanos;
    }
}
