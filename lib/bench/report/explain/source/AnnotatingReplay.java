package bench.report.explain.source;

import module java.base;
import bench.engine.CostModel;
import bench.engine.Engine.Request;
import bench.engine.SimEngine;
import bench.engine.replay.ReplayPlan;
import bench.engine.replay.ReplayPlan.Scope;
import bench.engine.replay.StackReplay;
import bench.history.Journal;
import bench.node.NodeFailure;
import bench.report.explain.Explanation;
import bench.report.explain.RunExplainer;
import bench.report.explain.trace.Replay;
import bench.report.explain.trace.Trace;

/**
 * Adds source lines to an explanation. It plans a {@link StackReplay} of the part of the run that the explanation is
 * about, runs it, and lets a {@link SourceAnnotator} choose lines from what was recorded.
 *
 * @param events writes the events of the original run to a journal
 */
record AnnotatingReplay(SimEngine engine, Request request, RunExplainer explainer, Consumer<Journal> events) {

    // The reasons in the notes on missing lines.
    private static final String PARTIAL = "only a part of the run is replayed";
    private static final String LARGE_STATE = "in a run of this size, fields are read only for the main steps";
    private static final String DIFFERED = "the replay that records stacks differed from this run";
    private static final String NO_SOURCES = "the source files of this build were not found near the program";

    /** Makes the explanations that replace the original one, once a replay has been recorded. */
    interface Annotation {
        List<Explanation> apply(SourceAnnotator annotator);
    }

    /**
     * A finished replay.
     *
     * @param coversTrace whether the replay was planned to cover all steps of the trace
     */
    private record Recorded(ReplayPlan plan, boolean coversTrace, Replayer.Recording recording, SourceFiles files) {}

    /** Replays the nodes that the explanation's trace shows, and adds their lines. */
    Located replayTracedNodes(Explanation explanation) {
        return replayTracedNodes(explanation, onlyAnnotate(explanation));
    }

    /** Replays the nodes that the explanation's trace shows, and applies the annotation to the recording. */
    Located replayTracedNodes(Explanation explanation, Annotation annotation) {
        return replay(explanation, Optional.empty(), annotation);
    }

    /** Replays a node up to its failure, and adds its lines. */
    Located replayFailedNode(Explanation explanation, NodeFailure failure) {
        return replayFailedNode(explanation, failure, onlyAnnotate(explanation));
    }

    /** Replays a node up to its failure, and applies the annotation to the recording. */
    Located replayFailedNode(Explanation explanation, NodeFailure failure, Annotation annotation) {
        return replay(explanation, Optional.of(failure), annotation);
    }

    private static Annotation onlyAnnotate(Explanation explanation) {
        return annotator -> List.of(annotator.annotate(explanation));
    }

    /**
     * Replays the run for an explanation, and annotates it. A lost write in a large run may take two replays: only the
     * first shows which steps have stored and lost the write, and the second then records the lines of those steps.
     *
     * @param culprit the failure of a node that is to be replayed up to its end. If empty, the trace decides which
     *                nodes are replayed
     */
    private Located replay(Explanation explanation, Optional<NodeFailure> culprit, Annotation annotation) {
        Located first = replayOnce(explanation, culprit, annotation);
        Trace trace = first.explanations().getFirst().trace();
        boolean hasFoundFurtherSteps = trace.extent() == Trace.Extent.SELECTION && trace.namesStoringSteps();
        if (first.note().isPresent() && hasFoundFurtherSteps) {
            return replayOnce(explanation.with(trace), culprit, annotation);
        }
        return first;
    }

    /** Makes one replay and annotates the explanation, unless stacks cannot be recorded. */
    private Located replayOnce(Explanation explanation, Optional<NodeFailure> culprit, Annotation annotation) {
        List<Explanation> unchanged = List.of(explanation);
        if (engine.context().isDebugged()) {
            return Located.withoutNote(unchanged);
        }
        Replayer replayer = new Replayer(engine, request);
        Optional<String> whyNoStacks = replayer.whyNoStacks();
        if (whyNoStacks.isPresent()) {
            return Located.withoutLines(unchanged, whyNoStacks.get());
        }

        ReplayPlan plan = planFor(explanation.trace(), culprit.map(NodeFailure::node), replayer.costModel());
        boolean coversTrace = plan.coversTrace();
        Optional<Long> firstTry = SourceAnnotator.firstTryId(explanation);
        if (!coversTrace && firstTry.isPresent()) {
            // A request was retried too often to replay all tries. The first try still shows the line that sent it.
            plan =
                    new ReplayPlan(
                            events, List.of(firstTry.get()), Scope.FIRST_TRY, Optional.empty(), replayer.costModel());
        }

        Replayer.Recording recording;
        try {
            recording = replayer.replayForTrace(plan, culprit.flatMap(NodeFailure::loopingTurn));
        } catch (IOException | UncheckedIOException e) {
            return Located.withoutLines(unchanged, "stacks could not be recorded: " + e.getMessage());
        }
        if (plan.replayBudget().isExhausted()) {
            return Located.outOfBudget(unchanged);
        }
        return annotate(
                explanation, annotation, new Recorded(plan, coversTrace, recording, replayer.findSourceFiles()));
    }

    /** Annotates an explanation from a finished replay, and notes what is missing. */
    private Located annotate(Explanation explanation, Annotation annotation, Recorded recorded) {
        ReplayPlan plan = recorded.plan;
        SourceFiles files = recorded.files;
        Function<Replay, Trace> tracer = replay -> explainer.trace(explanation.finding(), replay);
        SourceAnnotator annotator =
                new SourceAnnotator(plan::events, explainer.run.index, recorded.recording.stacks(), files, tracer);
        List<Explanation> annotated = annotation.apply(annotator);

        boolean isPrebuiltJava = engine.runsInProcess(request) && request.build().isEmpty();
        if (isPrebuiltJava && !files.hasFoundUserFile()) {
            return Located.withoutLines(annotated, NO_SOURCES); // without its sources, a jar still shows its fields
        }

        Optional<String> whyIncomplete = whyIncomplete(recorded);
        if (!hasLinesOrFields(annotated)) {
            return Located.withoutLines(List.of(explanation), whyIncomplete.orElseGet(annotator::whyNoLines));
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
    private Optional<String> whyIncomplete(Recorded recorded) {
        if (!recorded.recording.matchesRun()) {
            return Optional.of(DIFFERED);
        }
        return recorded.coversTrace ? Optional.empty() : Optional.of(withAdviceToShrink(PARTIAL));
    }

    /** Appends the advice to shrink the run, except for a scenario, which is shrunk already or is the user's own. */
    private String withAdviceToShrink(String reason) {
        return request.options().hasPlan() ? reason : reason + ". Add --shrink to get a smaller run";
    }

    /** Plans a replay of the steps of a trace. */
    private ReplayPlan planFor(Trace trace, Optional<String> culpritNode, CostModel costs) {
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
