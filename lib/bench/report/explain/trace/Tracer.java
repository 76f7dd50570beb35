package bench.report.explain.trace;

import module java.base;
import bench.finding.Finding;
import bench.history.Journal;
import bench.history.Op;
import bench.report.explain.MissedValue;
import bench.report.explain.MissedValueTracker;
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

/**
 * Makes the {@link Trace} of a finding. It chooses the events that bear on the finding, folds them into steps, and
 * describes the most important steps.
 *
 * <p>A trace is made twice: first from the run's journal alone, and then with the source lines from a {@link Replay}.
 * So the constructor does all work that needs only the journal, and both calls of {@link #buildTrace} share its
 * results.
 */
public final class Tracer {
    private final List<String> nodes;
    private final Timeline timeline;

    /** The events that the finding names as its evidence. */
    private final ProofEvents proof;

    /** The events of the journal that bear on the proof. */
    private final Slice slice;

    /** Present if the failure is a read that has missed an earlier write. */
    private final Optional<WriteRoute> route;

    private final Optional<MissedValueTracker> missedValue;

    public Tracer(Run run, Finding finding) {
        this.nodes = run.nodes();
        this.missedValue = MissedValueTracker.forFinding(finding, run);

        List<Op> invocations = ProofEvents.invocationsOf(run, finding);
        Journal observer = missedValue.isPresent() ? missedValue.get() : Journal.NOBODY;
        this.timeline = new Timeline(run, new HashSet<>(invocations), ProofEvents.lastMessageOf(finding), observer);
        this.proof = new ProofEvents(timeline, finding, invocations);
        this.slice = proof.isPassingScenario() ? Slice.ofPass(timeline) : Slice.ofFailure(timeline, proof);
        this.route = WriteRoute.find(run, proof, slice);
    }

    /** Returns how far a value got, if the finding is that a read has missed it. */
    public Optional<MissedValue.Progress> missedValueProgress() {
        return missedValue.flatMap(MissedValueTracker::progress);
    }

    /**
     * Returns by how much, in total, the numbers that a finding's operations read from key-value stores were below the
     * newest values. For example, a stale read of 5 from a key that already holds 8 falls short by 3.
     */
    public static long staleShortfall(Run run, Finding finding) {
        List<Op> invocations = ProofEvents.invocationsOf(run, finding);
        Timeline timeline = new Timeline(run, new HashSet<>(invocations), OptionalLong.empty(), Journal.NOBODY);
        return invocations.stream().mapToLong(timeline::staleReadShortfallOf).sum();
    }

    /**
     * Returns the trace, with the source lines that the replay has recorded.
     *
     * <p>A replay needs to know which messages the trace shows. So call this first with {@link Replay#NONE}, and then
     * once with the real replay.
     *
     * @param crash present if the failure that the trace is to explain is a crash
     */
    public Trace buildTrace(Replay replay, Optional<Crash> crash) {
        TurnEntries turnEntries = TurnEntries.of(timeline, replay);
        Choice choice = Choice.of(timeline, proof, slice, route, turnEntries);
        Ranking ranking = Ranking.of(choice, Folding.foldEvents(choice));
        List<Fold> folds = ranking.foldsToStore();
        Extent extent = extentOf(folds);

        StepBuilder builder = new StepBuilder(choice, folds, nodes, replay);
        List<Trace.Step> steps = folds.stream().map(fold -> builder.buildStep(fold, ranking.rankOf(fold))).toList();
        List<Trace.Code> listing = replay.code(steps.stream().flatMap(Trace.Step::allLines).toList());
        OptionalInt crashStep = crash.isPresent() ? crash.get().indexAmong(folds) : OptionalInt.empty();
        Optional<Trace.Trail> trail = choice.trail.map(writeTrail -> describe(writeTrail, folds, extent));

        return new Trace(
                steps,
                timeline.messageCount(),
                extent,
                listing,
                builder.clientNames(),
                coverageOf(turnEntries, replay),
                trail,
                List.of(), // RaftTables adds the tables later
                crashStep);
    }

    private Extent extentOf(List<Fold> steps) {
        if (!slice.coversWholeRun) {
            return Extent.SELECTION;
        }
        return steps.size() <= Trace.MAX_WHOLE_STEPS ? Extent.WHOLE : Extent.LONG;
    }

    private static Trace.Coverage coverageOf(TurnEntries turnEntries, Replay replay) {
        if (!turnEntries.hasLines()) {
            return Trace.Coverage.SENDS;
        }
        return replay.hasOwnLoop() ? Trace.Coverage.WITH_READ_LOOP : Trace.Coverage.EXECUTED;
    }

    /** Says in which steps a missed write was stored and lost, unless a reader can see that at a glance. */
    private static Trace.Trail describe(WriteTrail trail, List<Fold> steps, Extent extent) {
        boolean isShort = extent == Extent.WHOLE && steps.size() <= Folding.FEW_STEPS;
        boolean hasPeriodicStep = steps.stream().anyMatch(fold -> fold.form == Fold.Form.PERIODIC);
        if (isShort && !hasPeriodicStep) {
            return new Trace.Trail(trail.beginNanos(), List.of());
        }

        List<String> sentences = trail.sentences(steps.stream().map(Fold::effects).toList());
        return new Trace.Trail(trail.beginNanos(), sentences);
    }
}
