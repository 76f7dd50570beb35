package bench.report.explain.trace;

import module java.base;
import bench.finding.Finding;
import bench.history.Op;
import bench.report.explain.Run;
import bench.report.explain.trace.Trace.Extent;
import bench.report.explain.trace.choose.Choice;
import bench.report.explain.trace.choose.ProofEvents;
import bench.report.explain.trace.choose.Slice;
import bench.report.explain.trace.choose.WriteRoute;
import bench.report.explain.trace.choose.WriteTrail;
import bench.report.explain.trace.describe.StepBuilder;
import bench.report.explain.trace.fold.Fold;
import bench.report.explain.trace.fold.Folding;
import bench.report.explain.trace.fold.Ranking;
import bench.report.explain.trace.timeline.Timeline;
import bench.report.explain.trace.timeline.TurnEntries;

/** Makes the trace of a finding: it chooses events, folds them into steps, and describes the most important steps. */
public final class Tracer {
    private final List<String> nodes;
    private final Timeline timeline;
    private final ProofEvents proof;
    private final Slice slice;
    private final Optional<WriteRoute> route;

    public Tracer(Run run, Finding finding) {
        List<Op> invocations = ProofEvents.invocationsOf(run, finding);
        this.nodes = run.nodes();
        this.timeline = new Timeline(run, new HashSet<>(invocations), ProofEvents.lastMessageOf(finding));
        this.proof = new ProofEvents(timeline, finding, invocations);
        this.slice = proof.passes() ? Slice.ofPass(timeline) : Slice.of(timeline, proof);
        this.route = WriteRoute.of(run, proof, slice);
    }

    /** By how much the numbers that stores gave to the operations of the proof were below the newest ones. */
    public static long staleShortfall(Run run, Finding finding) {
        List<Op> invocations = ProofEvents.invocationsOf(run, finding);
        Timeline timeline = new Timeline(run, new HashSet<>(invocations), OptionalLong.empty());
        return invocations.stream().mapToLong(timeline::shortfallOf).sum();
    }

    /**
     * Call this first without a replay, which needs to know the messages of the trace, and then once with it.
     *
     * @param crash present if that is the failure which the trace is to explain
     */
    public Trace trace(Replay replay, Optional<Crash> crash) {
        Choice choice = new Choice(timeline, proof, slice, route, new TurnEntries(timeline, replay));
        List<Fold> folds = Folding.of(choice);
        Ranking ranking = new Ranking(choice, folds);
        List<Fold> kept = ranking.best();
        Extent extent =
                !slice.isComplete
                        ? Extent.SELECTION
                        : kept.size() <= Trace.MAX_WHOLE_STEPS ? Extent.WHOLE : Extent.LONG;

        StepBuilder builder = new StepBuilder(choice, kept, nodes, replay);
        List<Trace.Step> steps = kept.stream().map(fold -> builder.step(fold, ranking.rankOf(fold))).toList();
        List<Trace.Code> listing = replay.code(steps.stream().flatMap(Trace.Step::allLines).toList());
        OptionalInt crashStep = crash.isPresent() ? crash.get().indexAmong(kept) : OptionalInt.empty();
        return new Trace(
                steps,
                timeline.messageCount(),
                extent,
                listing,
                builder.clientNames(),
                coverage(choice, replay),
                choice.trail.map(trail -> describe(trail, kept, extent)),
                List.of(),
                crashStep);
    }

    private static Trace.Coverage coverage(Choice choice, Replay replay) {
        if (!choice.recorded.hasLines()) {
            return Trace.Coverage.SENDS;
        }
        return replay.hasOwnLoop() ? Trace.Coverage.WITH_READ_LOOP : Trace.Coverage.EXECUTED;
    }

    /** In a few plain steps, a reader finds the write without being told where it is. */
    private static Trace.Trail describe(WriteTrail trail, List<Fold> steps, Extent extent) {
        boolean isPlain =
                extent == Extent.WHOLE
                        && steps.size() <= Folding.FEW_STEPS
                        && steps.stream().noneMatch(fold -> fold.form == Fold.Form.PERIODIC);
        return new Trace.Trail(
                trail.beginNanos(), isPlain ? List.of() : trail.sentences(steps.stream().map(Fold::effects).toList()));
    }
}
