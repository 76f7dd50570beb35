package bench.report.explain;

import module java.base;

import bench.engine.replay.Turn;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.report.explain.trace.Trace;

/**
 * What shows how a run came to its first finding: the trace, and all that a replay of the traced steps has added.
 *
 * @param excerpts        the lines of the user's program that the replay points to
 * @param endlessLockWait where a thread waits for a lock that nobody can release any more
 * @param turns           what the nodes did in the replay, in the order of time
 * @param note            says why some or all source lines are missing
 */
public record Evidence(
        Trace trace,
        List<SourceExcerpt> excerpts,
        Optional<SourceExcerpt> endlessLockWait,
        List<Turn> turns,
        Optional<Finding> note) {

    /** The evidence of a run that has nothing to trace. */
    public static final Evidence NONE = withoutReplay(Trace.NONE);

    /** The detail of a deadlock in which a thread waits at this place for a lock that nobody can release. */
    public record EndlessWait(SourceExcerpt place) implements Detail {}

    /** Returns the evidence that the journal gives by itself. */
    public static Evidence withoutReplay(Trace trace) {
        return withoutLines(trace, Optional.empty());
    }

    /** Returns the evidence after a replay that has found nothing. */
    public static Evidence withoutLines(Trace trace, Optional<Finding> note) {
        return new Evidence(trace, List.of(), Optional.empty(), List.of(), note);
    }

    /** Returns the excerpt of the first step of the trace that proves a deadlock. */
    public Optional<SourceExcerpt> cycleOfWaits() {
        return trace.steps().stream()
                .filter(step -> step.kind() == Trace.Kind.DEADLOCK && step.role().isProof())
                .flatMap(step -> step.execution().source().stream())
                .findFirst();
    }
}
