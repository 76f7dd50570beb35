package bench.engine.replay;

import module java.base;
import bench.engine.replay.Snapshot.Change;
import bench.engine.replay.Turn.Effect;
import bench.finding.Frame;

/**
 * Finds out how one turn changes a node's fields and files, by comparing copies from before and after the turn. While
 * the budget lasts, it can also copy the state after each line that may have changed it, to find the line behind each
 * change.
 */
final class StateWatch {

    /** What a watch is to find out. */
    enum Goal {
        /** Only whether the turn changes anything. */
        ANY_CHANGE,
        /** What the turn changes. */
        CHANGES,
        /** What the turn changes, and on which lines. */
        CHANGES_AND_LINES
    }

    /** The most changes of fields that are listed for one turn. */
    private static final int MAX_FIELD_CHANGES = 40;

    /**
     * The most copies of the state during one turn. In a turn that needs more, the changes get no lines. One copy takes
     * some microseconds in a shrunk run.
     */
    private static final int MAX_READINGS = 2_000;

    private final Supplier<NodeState> reader;
    private final ReplayBudget budget;
    private final Goal goal;

    /** How much of the budget was spent when the turn began. */
    private final long spentBeforeTurn;

    /** The state with which the end of the turn is compared. */
    private final NodeState baseline;

    /** By the path of a field or file, the last line that has changed it. The latest change is the last entry. */
    private final SequencedMap<FieldPath, Frame> changedAt = new LinkedHashMap<>();

    /** By the path of a field, the last line that has removed something from it, in the same order. */
    private final SequencedMap<FieldPath, Frame> removedAt = new LinkedHashMap<>();

    /** The copy of the state after the previous line. */
    private NodeState latestState;

    private int readings;

    /** False if a line is skipped without a copy. A change may then belong to any line, and so gets none. */
    private boolean hasReadEachLine;

    /**
     * Makes the first copy of the state.
     *
     * @param reader     copies the node's current state
     * @param beforeKill present if the turn handles the init of a restarted node. The end of the turn is then compared
     *                   with this state, to show what the node has lost
     */
    StateWatch(Supplier<NodeState> reader, ReplayBudget budget, Goal goal, Optional<NodeState> beforeKill) {
        this.reader = reader;
        this.budget = budget;
        this.goal = goal;
        this.hasReadEachLine = goal == Goal.CHANGES_AND_LINES;
        this.spentBeforeTurn = budget.spentNanos(); // the first copy already counts for this turn
        this.latestState = reader.get();
        this.baseline = beforeKill.orElse(latestState);
    }

    boolean describesChanges() {
        return goal != Goal.ANY_CHANGE;
    }

    NodeState baseline() {
        return baseline;
    }

    /** Copies the node's current state. */
    NodeState readState() {
        return reader.get();
    }

    /** Copies the state, and attributes to this line whatever has changed since the previous copy. */
    void attributeChangesTo(Frame line) {
        if (!hasReadEachLine) {
            return;
        }
        boolean isAdmitted = admitReading();
        if (!isAdmitted) {
            hasReadEachLine = false;
            return;
        }

        NodeState now = readState();
        now.fieldChangesSince(latestState).forEach(change -> attribute(change, line));
        now.fileLossesSince(latestState).forEach(change -> attribute(change, line));
        latestState = now;
    }

    /** Returns whether the state may be copied after one more line, and counts that copy. */
    private boolean admitReading() {
        if (readings == MAX_READINGS) {
            return false;
        }
        readings++;
        return budget.admitCopyInTurn(spentBeforeTurn);
    }

    private void attribute(Change change, Frame line) {
        changedAt.putLast(change.subject(), line);
        if (!change.removed().isEmpty()) {
            removedAt.putLast(change.subject(), line);
        }
    }

    /**
     * Returns an effect for each file that has shrunk, and for each field that has changed.
     *
     * @param after     the state at the end of the turn
     * @param isRestart whether the turn has handled the init of a restarted node
     */
    List<Effect> effects(NodeState after, boolean isRestart) {
        List<Effect> effects = new ArrayList<>();
        for (Change loss : after.fileLossesSince(baseline).toList()) {
            effects.add(effectOf(loss, lineBehind(loss)));
        }
        for (Change change : after.fieldChangesSince(baseline).limit(MAX_FIELD_CHANGES).toList()) {
            // After a restart, it is the kill that has changed the fields, and not a line of this turn.
            effects.add(effectOf(change, isRestart ? Optional.empty() : lineBehind(change)));
        }
        return effects;
    }

    private static Effect effectOf(Change change, Optional<Frame> line) {
        return new Effect(change.subject(), change.toString(), line, Optional.of(change));
    }

    /**
     * Returns the last line that has changed the same value, a part of it, or something that contains it.
     *
     * <p>If the net change only removes elements, only lines that removed something count. For example, if one line
     * clears a list and a later line adds some of its elements back, the first line has lost the others.
     */
    private Optional<Frame> lineBehind(Change change) {
        if (!hasReadEachLine) {
            return Optional.empty();
        }
        boolean onlyRemoves = !change.removed().isEmpty() && change.added().isEmpty();
        SequencedMap<FieldPath, Frame> linesByPath = onlyRemoves ? removedAt : changedAt;
        return linesByPath.reversed().entrySet().stream()
                .filter(entry -> change.subject().overlaps(entry.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
