package bench.report.explain.source;

import module java.base;
import bench.engine.CostModel;
import bench.engine.Engine.Request;
import bench.engine.SimEngine;
import bench.engine.replay.ReplayPlan;
import bench.engine.replay.ReplayPlan.Scope;
import bench.engine.replay.StackReplay;
import bench.engine.sim.NodeRuntime;
import bench.engine.sim.NodeRuntime.Preloaded;
import bench.finding.Code;
import bench.finding.Finding;
import bench.finding.Finding.Kind;
import bench.finding.Finding.Severity;
import bench.history.Journal;
import bench.node.NodeFailure;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.explain.FindingText;
import bench.report.explain.RunExplainer;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.ViolationDetail;
import bench.report.explain.log.CrashExplainer;
import bench.report.explain.trace.Replay;
import bench.report.explain.trace.Trace;
import bench.run.result.RunResult;

/**
 * Finds the lines of the user's program behind the explanation of a simulated run.
 *
 * <p>An ordinary run records no stacks. So this class plans a {@link StackReplay} of the part of the run that the
 * explanation is about, and lets a {@link SourceAnnotator} choose lines from what that records. If there are no lines,
 * or only some, a note tells the user why.
 *
 * <p>Only the <i>leading</i> explanation of a run gets lines, which is that of its first problem. A node is called
 * <i>deaf</i> if it has printed something after which Maelstrom no longer reads its output.
 */
public record SourceLocator(SimEngine engine, Request request, RunExplainer explainer) {

    // The reasons in the notes on missing lines.
    private static final String PARTIAL = "only a part of the run is replayed";
    private static final String LARGE_STATE = "in a run of this size, fields are read only for the main steps";
    private static final String DIFFERED = "the replay that records stacks differed from this run";
    private static final String NO_SOURCES = "the source files of this build were not found near the program";
    private static final String OUT_OF_BUDGET =
            "the replay that records lines and fields ran out of its work budget. "
                    + "A node may spin on the clock, or compute a lot";

    private static final Finding OUT_OF_BUDGET_NOTE = Finding.of(Code.NO_SOURCE_LINES).with("reason", OUT_OF_BUDGET);

    /**
     * An explanation whose trace has source lines, as far as they were found.
     *
     * @param notes says why the trace has no lines if the replay ran out of its budget, and is empty otherwise
     */
    public record Annotated(Explanation traced, Explanations notes) {}

    /**
     * The result of looking for the lines of one explanation.
     *
     * @param explanations replace that explanation. There are two if the replay has revealed a deadlock
     * @param note         says why some or all source lines are missing
     */
    private record Located(List<Explanation> explanations, Optional<Finding> note) {

        static Located withoutNote(List<Explanation> explanations) {
            return new Located(explanations, Optional.empty());
        }

        static Located withoutLines(List<Explanation> explanations, String reason) {
            return new Located(explanations, Optional.of(Finding.of(Code.NO_SOURCE_LINES).with("reason", reason)));
        }

        static Located withSomeLines(List<Explanation> explanations, String reason) {
            return new Located(explanations, Optional.of(Finding.of(Code.SOURCE_LINES_MISSING).with("reason", reason)));
        }

        boolean isOutOfBudget() {
            return note.equals(Optional.of(OUT_OF_BUDGET_NOTE));
        }
    }

    /** Makes the explanations that replace the original one, once a replay has been recorded. */
    private interface Annotation {
        List<Explanation> apply(SourceAnnotator annotator);
    }

    /**
     * Adds source lines and the values of fields to the leading explanation of a stored run. If the replay reveals a
     * deadlock that can be the cause, that deadlock becomes the leading explanation.
     */
    public Explanations locate(Explanations findings, RunResult run) {
        if (findings.problems().isEmpty()) {
            return findings;
        }
        Explanation leading = findings.problems().getFirst();
        Kind kind = leading.finding().kind();
        Consumer<Journal> events = run.store().orElseThrow().recording()::replay;

        Located located;
        if (kind == Kind.BREAKDOWN && run.failure().isPresent()) {
            located = locateNodeFailure(leading, run.failure().get(), events);
        } else if (!leading.trace().steps().isEmpty() || kind == Kind.DEAF_NODE) {
            located = replay(leading, events, Optional.empty(), annotator -> annotateWithDeadlock(annotator, leading));
        } else {
            return findings;
        }

        List<Explanation> updated = new ArrayList<>(located.explanations);
        updated.addAll(findings.ranked().subList(1, findings.ranked().size()));
        Explanations result = new Explanations(updated);

        // If the run was aborted, or the explanation has excerpts of its own, the user will not miss further lines.
        boolean dependsOnReplay = run.failure().isEmpty() && leading.source().isEmpty();
        boolean showsNote = located.isOutOfBudget() || dependsOnReplay;
        return showsNote ? result.and(Explanations.of(located.note.stream().toList())) : result;
    }

    /** Adds source lines and the values of fields to the trace of a run that passes, or that is not stored. */
    public Annotated annotate(Explanation traced, Consumer<Journal> events) {
        if (traced.trace().steps().isEmpty()) {
            return new Annotated(traced, Explanations.NONE);
        }
        Located located = replay(traced, events, Optional.empty());
        Explanations notes = located.isOutOfBudget() ? Explanations.of(List.of(OUT_OF_BUDGET_NOTE)) : Explanations.NONE;
        return new Annotated(located.explanations.getFirst(), notes);
    }

    /**
     * Annotates an explanation, and adds another one for a deadlock that the replay has revealed. A deadlock that can
     * be the cause comes first, and takes over the trace. Any other deadlock follows an error as a warning.
     */
    private static List<Explanation> annotateWithDeadlock(SourceAnnotator annotator, Explanation leading) {
        Explanation annotated = annotator.annotate(leading);
        Severity severity = leading.finding().severity();

        Optional<SourceExcerpt> cycle = findCycleOfWaits(annotated.trace());
        if (cycle.isPresent()) {
            Finding finding = Finding.of(Code.DEADLOCK).with("cycle", cycle.get().text()).with(severity);
            return List.of(FindingText.of(finding).with(annotated.trace()), leading.with(Trace.NONE));
        }

        Optional<ViolationDetail> violation = leading.finding().detail(ViolationDetail.class);
        Optional<SourceExcerpt> endlessWait = violation.isPresent() ? annotator.deadlock() : Optional.empty();
        if (endlessWait.isEmpty()) {
            return List.of(annotated);
        }
        if (violation.get().mayFollowFromStop()) {
            Explanation deadlock = explainEndlessWait(endlessWait.get(), severity);
            return List.of(deadlock.with(annotated.trace()), leading.with(Trace.NONE));
        }
        if (severity == Severity.ERROR) {
            return List.of(annotated, explainEndlessWait(endlessWait.get(), Severity.WARNING));
        }
        return List.of(annotated);
    }

    /** Returns the excerpt of the first step of a trace that proves a deadlock. */
    private static Optional<SourceExcerpt> findCycleOfWaits(Trace trace) {
        return trace.steps().stream()
                .filter(step -> step.kind() == Trace.Kind.DEADLOCK && step.role().isProof())
                .flatMap(step -> step.execution().source().stream())
                .findFirst();
    }

    private static Explanation explainEndlessWait(SourceExcerpt wait, Severity severity) {
        Finding finding = Finding.of(Code.DEADLOCK).with("wait", wait.text()).with(severity);
        return FindingText.of(finding).withSource(List.of(wait));
    }

    /** Finds the lines for a run that a node has aborted: it has crashed, floods the network, loops, or is deaf. */
    private Located locateNodeFailure(Explanation explanation, NodeFailure failure, Consumer<Journal> events) {
        Located unchanged = Located.withoutNote(List.of(explanation));
        if (CrashExplainer.hasExited(failure)) {
            return failure.exit().isPresent() ? replay(explanation, events, Optional.empty()) : unchanged;
        }
        if (failure.kind().isRunaway() || failure.kind() == NodeFailure.Kind.OVERLOAD) {
            Annotation withOneSender = annotator -> List.of(withOnlyFirstSender(annotator.annotate(explanation)));
            return replay(explanation, events, Optional.of(failure), withOneSender);
        }
        if (needsReplayOfFailedNode(failure)) {
            return replay(explanation, events, Optional.of(failure));
        }
        return failure.kind() == NodeFailure.Kind.PROTOCOL ? replay(explanation, events, Optional.empty()) : unchanged;
    }

    /** Keeps only the first excerpt that is about a message, for the explanation of a flood. */
    private static Explanation withOnlyFirstSender(Explanation annotated) {
        List<SourceExcerpt> firstSender =
                annotated.source().stream().filter(excerpt -> !excerpt.messages().isEmpty()).limit(1).toList();
        return annotated.withSource(firstSender);
    }

    /**
     * Whether only a replay of the failed node can show where it loops, or where it printed what made it deaf. The
     * explanation of a loop in in-process Java or in Go names its line already.
     */
    private boolean needsReplayOfFailedNode(NodeFailure failure) {
        NodeRuntime runtime = engine.runtime(request);
        if (failure.loopingTurn().isPresent()) {
            return runtime instanceof Preloaded;
        }
        boolean isHelperScript = runtime instanceof NodeRuntime.SharedJvm;
        return !isHelperScript && explainer.run.wentDeaf(failure.node());
    }

    private Located replay(Explanation explanation, Consumer<Journal> events, Optional<NodeFailure> culprit) {
        return replay(explanation, events, culprit, annotator -> List.of(annotator.annotate(explanation)));
    }

    /**
     * Replays the run for an explanation, and annotates it. A lost write in a large run may take two replays: only the
     * first shows which steps have stored and lost the write, and the second then records the lines of those steps.
     *
     * @param culprit the failure of a node that is to be replayed up to its end. If empty, the trace decides which
     *                nodes are replayed
     */
    private Located replay(
            Explanation explanation, Consumer<Journal> events, Optional<NodeFailure> culprit, Annotation annotation) {
        Located first = replayOnce(explanation, events, culprit, annotation);
        Trace trace = first.explanations.getFirst().trace();
        boolean hasFoundFurtherSteps = trace.extent() == Trace.Extent.SELECTION && trace.namesStoringSteps();
        if (first.note.isPresent() && hasFoundFurtherSteps) {
            return replayOnce(explanation.with(trace), events, culprit, annotation);
        }
        return first;
    }

    /** Makes one replay and annotates the explanation, unless stacks cannot be recorded. */
    private Located replayOnce(
            Explanation explanation, Consumer<Journal> events, Optional<NodeFailure> culprit, Annotation annotation) {
        List<Explanation> unchanged = List.of(explanation);
        if (engine.context().isDebugged()) {
            return Located.withoutNote(unchanged);
        }
        Replayer replayer = new Replayer(engine, request);
        Optional<String> whyNoStacks = replayer.whyNoStacks();
        if (whyNoStacks.isPresent()) {
            return Located.withoutLines(unchanged, whyNoStacks.get());
        }

        ReplayPlan plan = planFor(explanation.trace(), events, culprit.map(NodeFailure::node), replayer.costs());
        boolean coversTrace = plan.coversTrace();
        Optional<Long> firstTry = SourceAnnotator.firstTry(explanation);
        if (!coversTrace && firstTry.isPresent()) {
            // A request was retried too often to replay all tries. The first try still shows the line that sent it.
            plan = new ReplayPlan(events, List.of(firstTry.get()), Scope.FIRST_TRY, Optional.empty(), replayer.costs());
        }

        Replayer.Recording recording;
        try {
            recording = replayer.replayForTrace(plan, culprit.flatMap(NodeFailure::loopingTurn));
        } catch (IOException | UncheckedIOException e) {
            return Located.withoutLines(unchanged, "stacks could not be recorded: " + e.getMessage());
        }
        if (plan.replayBudget().isExhausted()) {
            return new Located(unchanged, Optional.of(OUT_OF_BUDGET_NOTE));
        }

        SourceFiles files = replayer.files();
        Function<Replay, Trace> tracer = replay -> explainer.trace(explanation.finding(), replay);
        var annotator = new SourceAnnotator(plan::events, explainer.run.graph, recording.stacks(), files, tracer);
        List<Explanation> annotated = annotation.apply(annotator);

        boolean isPrebuiltJava = engine.sharesJvm(request) && request.build().isEmpty();
        if (isPrebuiltJava && !files.hasFoundAny()) {
            return Located.withoutLines(annotated, NO_SOURCES); // without its sources, a jar still shows its fields
        }

        Optional<String> whyIncomplete = whyIncomplete(recording, coversTrace);
        if (!hasLinesOrFields(annotated)) {
            return Located.withoutLines(unchanged, whyIncomplete.orElseGet(annotator::whyNoLines));
        }
        return withNoteOnGaps(annotated, whyIncomplete, plan);
    }

    /** Returns explanations that have got lines, with a note if the replay has left out some steps or fields. */
    private Located withNoteOnGaps(List<Explanation> annotated, Optional<String> whyIncomplete, ReplayPlan plan) {
        if (whyIncomplete.isPresent()) {
            return Located.withSomeLines(annotated, whyIncomplete.get());
        }
        boolean hasSkippedFields = plan.stateBudget().hasRefused();
        if (hasSkippedFields) {
            return Located.withSomeLines(annotated, withAdviceToShrink(LARGE_STATE));
        }
        return Located.withoutNote(annotated);
    }

    /** Returns why a replay has not recorded all steps of the trace, or empty if it has. */
    private Optional<String> whyIncomplete(Replayer.Recording recording, boolean coversTrace) {
        if (!recording.matchesRun()) {
            return Optional.of(DIFFERED);
        }
        return coversTrace ? Optional.empty() : Optional.of(withAdviceToShrink(PARTIAL));
    }

    /** Appends the advice to shrink the run, except for a scenario, which is shrunk already or is the user's own. */
    private String withAdviceToShrink(String reason) {
        return request.options().hasPlan() ? reason : reason + ". Add --shrink to get a smaller run";
    }

    /** Plans a replay of the steps of a trace. */
    private ReplayPlan planFor(Trace trace, Consumer<Journal> events, Optional<String> culpritNode, CostModel costs) {
        Scope scope = scopeOf(trace);
        ReplayPlan plan = new ReplayPlan(events, trace.messages(), scope, culpritNode, costs);
        trace.trail().ifPresent(trail -> plan.followWriteFrom(trail.beginNanos()));

        boolean showsFailure = trace.steps().stream().anyMatch(step -> step.role() == Trace.Role.FAILURE);
        if (showsFailure) {
            plan.endTraceAt(trace.steps().getLast().place().nanos());
        }

        // Reading the nodes' fields is costly. But in a small scenario, any change of a field may matter.
        boolean readsAllFields = request.options().hasPlan() && scope != Scope.TRAIL;
        if (!readsAllFields) {
            plan.limitStateReading();
        }
        return plan;
    }

    private static Scope scopeOf(Trace trace) {
        if (trace.extent() != Trace.Extent.SELECTION) {
            return Scope.WHOLE;
        }
        boolean followsLostWrite = trace.trail().isPresent();
        return followsLostWrite ? Scope.TRAIL : Scope.SELECTION;
    }

    private static boolean hasLinesOrFields(List<Explanation> annotated) {
        if (annotated.stream().anyMatch(explanation -> !explanation.source().isEmpty())) {
            return true;
        }
        return annotated.getFirst().trace().steps().stream()
                .map(Trace.Step::execution)
                .anyMatch(execution -> !execution.fields().isEmpty() || execution.source().isPresent());
    }
}
