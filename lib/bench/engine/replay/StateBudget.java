package bench.engine.replay;

/**
 * Limits how many values a replay copies from the fields of its nodes. A copy follows each line of a watched turn, so
 * without a limit, the work grows with the length of the run times the size of the state.
 */
public final class StateBudget {
    /** About half a second on a slow core. */
    private static final long VALUES_PER_REPLAY = 250_000;

    /** Enough for some lines of a node with a thousand entries. */
    private static final long VALUES_PER_TURN = 15_000;

    /** For following a write: some hundred turns of nodes with a few hundred entries. */
    private static final long VALUES_PER_TRAIL = 2_000_000;

    private final boolean isLimited;
    private final ReplayBudget work;
    private long copied;
    private boolean hasRefused;

    /** @param isLimited false if the state may be read until the work of the whole replay runs short */
    StateBudget(boolean isLimited, ReplayBudget work) {
        this.isLimited = isLimited;
        this.work = work;
    }

    void spend(int values) {
        copied += values;
    }

    long copied() {
        return copied;
    }

    /** Whether the state may be read around a turn that the trace can do without. */
    boolean allowsTurn() {
        boolean isSpent = isLimited && copied > VALUES_PER_REPLAY || work.isRunningShort();
        hasRefused |= isSpent;
        return !isSpent;
    }

    /** Whether the state may still be read around a turn in which a write may get lost, but not after its lines. */
    boolean allowsTrail() {
        return copied <= VALUES_PER_TRAIL;
    }

    /** Whether the state may be read after a further line of a turn that began when this many were copied. */
    boolean allowsLine(long copiedBefore) {
        return copied - copiedBefore <= VALUES_PER_TURN || allowsTurn();
    }

    /** Whether changes, or their lines, were left out. */
    public boolean hasRefused() {
        return hasRefused;
    }
}
