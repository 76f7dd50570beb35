package bench.report.explain.trace.choose;

import module java.base;
import bench.check.Violation;
import bench.history.Op;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Timeline;
import bench.report.explain.trace.timeline.TurnEntries;

/**
 * The final choice of the events that a trace may show, each with its role: failure, proof, cause or context.
 *
 * <p>It combines three sources: the {@link Slice}, which has chosen among the events of the journal; the messages that
 * carried a write, if the failure is a read that has missed that write; and what a replay has recorded inside the
 * nodes, such as timers and waits. It then removes what comes too late to matter.
 */
public final class Choice {

    public final Timeline timeline;
    public final ProofEvents proof;
    public final Slice slice;
    public final TurnEntries turnEntries;

    /** If a read has missed a write, the messages that carried the write. */
    public final Optional<WriteRoute> route;

    /** Where the nodes stored and lost that write. Present whenever {@link #route} is. */
    public final Optional<WriteTrail> trail;

    /** The invocations of the operations in which the failure shows. */
    public final Set<Op> failingOperations = new HashSet<>();

    /** The entries that show what became of a missed write; empty if there is none. */
    public final Set<Entry> missedWriteEvents = new HashSet<>();

    private final List<Entry> entries;
    private final Map<Entry, Role> roles;

    private Choice(
            Timeline timeline, ProofEvents proof, Slice slice, Optional<WriteRoute> route, TurnEntries turnEntries) {
        this.timeline = timeline;
        this.proof = proof;
        this.slice = slice;
        this.turnEntries = turnEntries;
        this.route = route;
        this.trail = route.map(this::findTrail);
        this.entries = new ArrayList<>(slice.entries);
        this.roles = new HashMap<>(slice.roles);
        slice.entriesWithRoleAtLeast(Role.FAILURE)
                .forEach(entry -> entry.owner.operation().ifPresent(failingOperations::add));
    }

    /** Completes a slice with the route of a missed write, if there is one, and with what a replay has recorded. */
    public static Choice of(
            Timeline timeline, ProofEvents proof, Slice slice, Optional<WriteRoute> route, TurnEntries turnEntries) {
        Choice choice = new Choice(timeline, proof, slice, route, turnEntries);
        route.ifPresent(choice::addMissedWrite);
        choice.addReplayedEntries();
        choice.sortAndTrimEnd();
        return choice;
    }

    /** Returns the entries in order. An entry without a role gets no step, but may count as a repetition of another. */
    public List<Entry> entries() {
        return Collections.unmodifiableList(entries);
    }

    public Map<Entry, Role> roles() {
        return Collections.unmodifiableMap(roles);
    }

    private WriteTrail findTrail(WriteRoute writeRoute) {
        List<Entry> fromWriteToFailure =
                Stream.concat(slice.entries.stream(), turnEntries.activeEntries.stream())
                        .filter(writeRoute::isBetweenWriteAndFailure)
                        .sorted(Entry.IN_ORDER)
                        .toList();
        return WriteTracker.follow(writeRoute.write, fromWriteToFailure, turnEntries);
    }

    private void addMissedWrite(WriteRoute writeRoute) {
        missedWriteEvents.addAll(writeRoute.decisiveEvents);
        missedWriteEvents.addAll(trail.orElseThrow().entries());

        BinaryOperator<Role> stronger = BinaryOperator.minBy(Role::compareTo);
        writeRoute.contextEvents.forEach(entry -> roles.putIfAbsent(entry, Role.CONTEXT));
        missedWriteEvents.forEach(entry -> roles.merge(entry, Role.CAUSE, stronger));
    }

    /** Adds the turns, waits and stalls of the replay. Only a small run has room for those that are mere context. */
    private void addReplayedEntries() {
        ReplayRoles replayRoles = new ReplayRoles(timeline, proof, slice, turnEntries, failingOperations);
        for (Entry.Replayed entry : turnEntries.activeEntries) {
            Role role = missedWriteEvents.contains(entry) ? Role.CAUSE : replayRoles.roleOf(entry);
            boolean matters = role != Role.CONTEXT || slice.coversWholeRun;
            if (matters && entry.position() <= slice.endPosition && !proof.isLeftOut(entry)) {
                roles.put(entry, role);
                entries.add(entry);
            }
        }
    }

    private void sortAndTrimEnd() {
        entries.removeIf(this::comesTooLate);
        entries.sort(Entry.IN_ORDER);
        proof.violatingTurn.ifPresent(this::endWith);
    }

    /**
     * Whether an entry takes effect too late to matter. Context ends with the slice, except for a message that was held
     * back. If a write was missed, the trace may end even earlier: as soon as the failure is certain.
     */
    private boolean comesTooLate(Entry entry) {
        boolean isContextAfterEnd = entry.position() > slice.endPosition && roles.get(entry) == Role.CONTEXT;
        boolean isHeldBack = entry instanceof MessageEntry message && message.isLate();
        if (isContextAfterEnd && !isHeldBack) {
            return true;
        }

        boolean isProof = roles.containsKey(entry) && roles.get(entry).isProof();
        if (isProof || slice.essentialEvents.contains(entry)) {
            return false;
        }
        return route.isPresent() && route.get().comesTooLate(entry);
    }

    /** Marks the turn that broke an invariant as the failure, and removes all that follows. */
    private void endWith(Violation.NodeTurn turn) {
        entries.removeIf(entry -> entry.nanos() > turn.nanos() && !entry.isPartOf(turn));

        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i).isPartOf(turn)) {
                roles.put(entries.get(i), Role.FAILURE);
                entries.subList(i + 1, entries.size()).clear();
                return;
            }
        }
    }
}
