package bench.report.explain.trace;

import module java.base;

import bench.finding.Detail;
import bench.finding.Finding;
import bench.history.Op;
import bench.node.NodeFailure;
import bench.report.explain.Run;
import bench.report.explain.log.Abort;
import bench.report.explain.trace.Trace.Extent;
import bench.report.explain.trace.choose.ProofEvents;
import bench.report.explain.trace.choose.Selection;
import bench.report.explain.trace.choose.WriteTrail;
import bench.report.explain.trace.describe.StepBuilder;
import bench.report.explain.trace.fold.Fold;
import bench.report.explain.trace.fold.Folding;
import bench.report.explain.trace.timeline.Timeline;
import bench.report.explain.trace.timeline.TurnEntries;

/**
 * Makes the {@link Trace} of a finding. It chooses the events that bear on the finding, folds them into steps, and
 * describes the most important steps.
 *
 * <p>A trace is made twice: first from the run's journal alone, and then with the source lines from a {@link Replay}.
 * So the constructor does all work that needs only the journal, and both calls of {@link #trace} share its
 * results.
 */
public final class Tracer {
    private final Run run;

    /** The events that the finding names as its evidence. */
    private final ProofEvents proof;

    /** Present if the failure that the trace is to explain is a crash. */
    private final Optional<Crash> crash;

    private final List<String> raftNodes;

    /**
     * Prepares the trace of a finding. One that has caused a violation gets the trace of that violation.
     *
     * @param abort     how a node has aborted the run, if one has
     * @param raftNodes the nodes whose Raft state the trace shows. Empty without {@code --invariants raft}
     */
    public Tracer(Run run, Finding finding, Optional<Abort> abort, List<String> raftNodes) {
        this.run = run;
        this.crash = crashOf(finding, abort);
        this.raftNodes = raftNodes;

        Finding shown = finding.detail() instanceof Detail.CauseOf(Finding violation) ? violation : finding;
        this.proof = new ProofEvents(run, shown);
    }

    /** Returns when a node threw or exited, if that is what a finding reports. */
    private static Optional<Crash> crashOf(Finding finding, Optional<Abort> abort) {
        if (finding.detail() instanceof NodeFailure) {
            return abort.orElseThrow().crash();
        }
        boolean isLogged = finding.kind() == Finding.Kind.EXCEPTION || finding.kind() == Finding.Kind.MISUSE;
        if (!isLogged || finding.nanos().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new Crash(finding.nodes().getFirst(), finding.nanos().getAsLong(), Crash.Sign.LOGGED_EXCEPTION));
    }

    /**
     * Returns by how much, in total, the numbers that these operations read from key-value stores were below the
     * newest values. For example, a stale read of 5 from a key that already holds 8 falls short by 3.
     */
    public static long staleShortfall(Run run, List<Op> operations) {
        List<Op> invocations = operations.stream().map(run.history::invocationOf).distinct().toList();
        Timeline timeline = new Timeline(run, new HashSet<>(invocations), OptionalLong.empty());
        return invocations.stream().mapToLong(timeline.stores::shortfallOf).sum();
    }

    /**
     * Returns the trace, with the source lines that the replay has recorded.
     *
     * <p>A replay needs to know which messages the trace shows. So call this first with {@link Replay#NONE}, and then
     * once with the real replay.
     */
    public Trace trace(Replay replay) {
        Selection selection = Selection.of(run, proof, replay);
        List<Fold> allFolds = Folding.foldEvents(selection);
        Optional<Fold> crashFold = crash.flatMap(moment -> moment.stepAmong(allFolds));
        SequencedMap<Fold, Integer> ranks = selection.rank(allFolds, crashFold);
        List<Fold> folds = List.copyOf(ranks.keySet());
        Extent extent = extentOf(selection, folds);

        StepBuilder builder = new StepBuilder(selection, folds, run.nodes(), replay);
        List<Trace.Step> steps = folds.stream().map(fold -> builder.buildStep(fold, ranks.get(fold))).toList();
        List<Trace.Code> listing = replay.code(steps.stream().flatMap(Trace.Step::allLines).toList());
        OptionalInt crashStep = crashFold.stream().mapToInt(folds::indexOf).findFirst();
        Optional<Trace.Trail> trail = selection.trail.map(writeTrail -> describe(writeTrail, folds, extent));

        return new Trace(
                steps,
                run.index.messages().size(),
                extent,
                listing,
                builder.clientNames(),
                coverageOf(selection.turnEntries, replay),
                trail,
                raftNodes.isEmpty() ? List.of() : RaftTables.after(steps, run, raftNodes),
                crashStep);
    }

    private static Extent extentOf(Selection selection, List<Fold> steps) {
        if (!selection.coversWholeRun) {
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
            return new Trace.Trail(trail.beginNanos(), List.of(), trail.unsentFrom());
        }

        List<String> sentences = trail.sentences(steps.stream().map(Fold::effects).toList());
        return new Trace.Trail(trail.beginNanos(), sentences, trail.unsentFrom());
    }
}
