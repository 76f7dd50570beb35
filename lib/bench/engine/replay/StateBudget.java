package bench.engine.replay;

/**
 * Limits how many values a replay copies from the fields of its nodes.
 *
 * <p>To find the line that has changed a field, a replay copies all of a node's fields after each line. Without a
 * limit, that work would grow with the length of the run times the size of the state. As the budget runs out, changes
 * lose their lines, or are left out altogether.
 */
public final class StateBudget {

    /** The limit for a whole replay. Copying this many values takes about half a second on a slow core. */
    private static final long VALUES_PER_REPLAY = 250_000;

    /** A turn that has begun may always copy this many values: enough for some lines of a node with 1,000 entries. */
    private static final long VALUES_PER_TURN = 15_000;

    /**
     * The higher limit for a <em>trail</em>, which follows one write through the cluster to show where it was lost. It
     * is enough for several hundred turns of nodes with a few hundred entries.
     */
    private static final long VALUES_PER_TRAIL = 2_000_000;

    /** Reading one file of a node's disk takes as long as copying this many values. */
    private static final long VALUES_PER_FILE = 25;

    private final long maxValues;
    private final ReplayBudget totalWork;
    private long copiedValues;
    private boolean hasRefused;

    private StateBudget(long maxValues, ReplayBudget totalWork) {
        this.maxValues = maxValues;
        this.totalWork = totalWork;
    }

    /** Returns a budget that ends at a fixed number of values, or earlier if the replay's total work runs short. */
    static StateBudget limited(ReplayBudget totalWork) {
        return new StateBudget(VALUES_PER_REPLAY, totalWork);
    }

    /** Returns a budget that ends only when the replay's total work runs short. */
    static StateBudget generous(ReplayBudget totalWork) {
        return new StateBudget(Long.MAX_VALUE, totalWork);
    }

    void spend(int values) {
        copiedValues += values;
    }

    void spendOnFiles(int files) {
        copiedValues += files * VALUES_PER_FILE;
    }

    /** Returns the number of values that have been copied so far. */
    long copiedValues() {
        return copiedValues;
    }

    boolean isSpent() {
        return copiedValues > maxValues || totalWork.isRunningShort();
    }

    /** Returns whether the state may be copied during a turn that is not essential, and remembers a refusal. */
    boolean admitTurn() {
        boolean isSpent = isSpent();
        if (isSpent) {
            hasRefused = true;
        }
        return !isSpent;
    }

    /**
     * Returns whether the state may be copied after one more line of a turn, and remembers a refusal.
     *
     * @param copiedBeforeTurn the value of {@link #copiedValues} when the turn began
     */
    boolean admitLine(long copiedBeforeTurn) {
        if (copiedValues - copiedBeforeTurn <= VALUES_PER_TURN) {
            return true;
        }
        return admitTurn();
    }

    /** Whether the state may at least be copied before and after a turn in which a write may get lost. */
    boolean allowsTrail() {
        return copiedValues <= VALUES_PER_TRAIL;
    }

    /** Whether any changes, or their lines, were left out because the budget was spent. */
    public boolean hasRefused() {
        return hasRefused;
    }
}
