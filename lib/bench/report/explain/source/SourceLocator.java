package bench.report.explain.source;

import module java.base;
import bench.engine.CostModel;
import bench.engine.Engine.Request;
import bench.engine.SimEngine;
import bench.engine.replay.RecordedStacks;
import bench.engine.replay.ReplayPlan;
import bench.engine.replay.ReplayPlan.Scope;
import bench.engine.replay.StackReplay;
import bench.engine.sim.NodeRuntime;
import bench.engine.sim.NodeRuntime.Preloaded;
import bench.finding.Code;
import bench.finding.Finding;
import bench.finding.Finding.Kind;
import bench.history.Journal;
import bench.node.NodeFailure;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.explain.FindingText;
import bench.report.explain.RunExplainer;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.ViolationDetail;
import bench.report.explain.log.CrashExplainer;
import bench.report.explain.trace.Trace;
import bench.run.result.RunResult;

/** Finds the source lines behind the explanations of a simulated run, by a {@link StackReplay} of that run. */
public record SourceLocator(SimEngine engine, Request request, RunExplainer explainer) {

    private static final String PARTIAL = "only a part of the run is replayed";
    private static final String LARGE_STATE = "in a run of this size, fields are read only for the main steps";
    private static final String DIFFERED = "the replay that records stacks differed from this run";
    private static final String NO_SOURCES = "the source files of this build were not found near the program";
    private static final Finding OVER_BUDGET =
            Finding.of(Code.NO_SOURCE_LINES)
                    .with(
                            "reason",
                            "the replay that "
                                    + "records lines and fields ran out of its work budget. A node may spin on the clock, or compute a lot");

    /** Adds source lines and fields to the leading explanation of a run. A deadlock leads if it can be the cause. */
    public Explanations locate(Explanations all, RunResult run) {
        if (all.problems().isEmpty()) {
            return all;
        }
        Explanation leading = all.problems().getFirst();
        Consumer<Journal> events = run.store().orElseThrow().recording()::replay;
        Located located;
        if (leading.finding().kind() == Kind.BREAKDOWN && run.failure().isPresent()) {
            located = locateBroken(leading, run.failure().get(), events);
        } else if (!leading.trace().steps().isEmpty() || leading.finding().kind() == Kind.DEAF_NODE) {
            located = locate(List.of(leading), events, Optional.empty(), annotator -> withDeadlock(annotator, leading));
        } else {
            return all;
        }
        Explanations result =
                new Explanations(Stream.concat(located.stories.stream(), all.ranked().stream().skip(1)).toList());
        boolean needsNote = located.isOverBudget() || run.failure().isEmpty() && leading.source().isEmpty();
        return needsNote ? result.and(Explanations.of(located.note.stream().toList())) : result;
    }

    /** @param notes says why the trace has no lines, if the replay ran out of its budget */
    public record Annotated(Explanation traced, Explanations notes) {}

    /** Adds source lines and fields to the trace of a pass, or of a run that is not stored. */
    public Annotated annotate(Explanation traced, Consumer<Journal> events) {
        if (traced.trace().steps().isEmpty()) {
            return new Annotated(traced, Explanations.NONE);
        }
        Located located = annotated(traced, events, Optional.empty());
        Explanations notes = located.isOverBudget() ? Explanations.of(List.of(OVER_BUDGET)) : Explanations.NONE;
        return new Annotated(located.stories.getFirst(), notes);
    }

    private static List<Explanation> withDeadlock(SourceAnnotator annotator, Explanation leading) {
        Explanation annotated = annotator.annotate(leading);
        for (Trace.Step step : annotated.trace().steps()) {
            if (step.kind() == Trace.Kind.DEADLOCK && step.role().isProof() && step.execution().source().isPresent()) {
                Explanation cycle =
                        FindingText.of(
                                Finding.of(Code.DEADLOCK)
                                        .with("cycle", step.execution().source().get().text())
                                        .with(leading.finding().severity()));
                return List.of(cycle.with(annotated.trace()), leading.with(Trace.NONE));
            }
        }
        Optional<ViolationDetail> violation = leading.finding().detail(ViolationDetail.class);
        if (violation.isEmpty() || annotator.deadlock().isEmpty()) {
            return List.of(annotated);
        }
        SourceExcerpt line = annotator.deadlock().get();
        boolean leads = violation.get().mayFollowFromStop();
        Explanation deadlock =
                FindingText.of(
                                Finding.of(Code.DEADLOCK)
                                        .with("wait", line.text())
                                        .with(leads ? leading.finding().severity() : Finding.Severity.WARNING))
                        .withSource(List.of(line));
        return leads
                ? List.of(deadlock.with(annotated.trace()), leading.with(Trace.NONE))
                : leading.finding().severity() == Finding.Severity.ERROR
                        ? List.of(annotated, deadlock)
                        : List.of(annotated);
    }

    /** @param note why the explanations have no source lines */
    private record Located(List<Explanation> stories, Optional<Finding> note) {

        static Located unchanged(List<Explanation> stories) {
            return new Located(stories, Optional.empty());
        }

        boolean isOverBudget() {
            return note.equals(Optional.of(OVER_BUDGET));
        }
    }

    /**
     * For the explanation of a broken run, if a node has crashed, is deaf, loops, or floods the network. The loop of a
     * program in this JVM or of a Go program needs no replay, because the explanation names its line already.
     */
    private Located locateBroken(Explanation story, NodeFailure broken, Consumer<Journal> events) {
        List<Explanation> stories = List.of(story);
        if (CrashExplainer.hasExited(broken)) {
            return broken.exit().isEmpty() ? Located.unchanged(stories) : annotated(story, events, Optional.empty());
        } else if (broken.kind().isRunaway() || broken.kind() == NodeFailure.Kind.OVERLOAD) {
            return locate(
                    stories,
                    events,
                    Optional.of(broken),
                    annotator -> {
                        Explanation annotated = annotator.annotate(story);
                        return List.of(
                                annotated.withSource(
                                        annotated.source().stream()
                                                .filter(excerpt -> !excerpt.messages().isEmpty())
                                                .limit(1)
                                                .toList()));
                    });
        }
        NodeRuntime runtime = engine.runtime(request);
        if (broken.loopingTurn().isPresent()
                ? runtime instanceof Preloaded
                : !(runtime instanceof NodeRuntime.SharedJvm) && explainer.run.wentDeaf(broken.node())) {
            return annotated(story, events, Optional.of(broken));
        }
        return broken.kind() == NodeFailure.Kind.PROTOCOL
                ? annotated(story, events, Optional.empty())
                : Located.unchanged(stories);
    }

    private Located annotated(Explanation story, Consumer<Journal> events, Optional<NodeFailure> broken) {
        return locate(List.of(story), events, broken, annotator -> List.of(annotator.annotate(story)));
    }

    private Located locate(
            List<Explanation> stories,
            Consumer<Journal> events,
            Optional<NodeFailure> broken,
            Function<SourceAnnotator, List<Explanation>> annotation) {
        Located first = replay(stories, events, broken, annotation);
        Trace found = first.stories.getFirst().trace();
        if (first.note.isEmpty() || found.extent() != Trace.Extent.SELECTION || !found.namesStoringSteps()) {
            return first;
        }
        // Only now are the steps known that have stored and lost a write, so that their lines can be read.
        return replay(List.of(stories.getFirst().with(found)), events, broken, annotation);
    }

    private Located replay(
            List<Explanation> stories,
            Consumer<Journal> events,
            Optional<NodeFailure> broken,
            Function<SourceAnnotator, List<Explanation>> annotation) {
        Replayer replayer = new Replayer(engine, request);
        if (engine.context().isDebugged()) {
            return Located.unchanged(stories);
        } else if (replayer.refusal().orElse(null) instanceof String reason) {
            return without(stories, reason);
        }
        Explanation leading = stories.getFirst();
        ReplayPlan plan = plan(leading.trace(), events, broken.map(NodeFailure::node), replayer.costs());
        boolean coversTrace = plan.coversTrace();
        if (!coversTrace && SourceAnnotator.firstTry(leading).orElse(null) instanceof Long firstTry) {
            plan = new ReplayPlan(events, List.of(firstTry), Scope.FIRST_TRY, Optional.empty(), replayer.costs());
        }
        Replayer.Recording recording;
        try {
            recording = replayer.record(plan, broken.flatMap(NodeFailure::loopingTurn));
        } catch (IOException | UncheckedIOException e) {
            return without(stories, "stacks could not be recorded: " + e.getMessage());
        }
        if (plan.replayBudget().isExhausted()) {
            return new Located(stories, Optional.of(OVER_BUDGET));
        }
        RecordedStacks stacks = recording.stacks();
        boolean isSame = recording.isSame();
        SourceFiles files = replayer.files();
        SourceAnnotator annotator =
                new SourceAnnotator(
                        plan::events,
                        explainer.run.graph,
                        stacks,
                        files,
                        replay -> explainer.trace(leading.finding(), replay));
        List<Explanation> annotated = annotation.apply(annotator);
        if (engine.sharesJvm(request) && request.build().isEmpty() && !files.hasFoundAny()) {
            return without(annotated, NO_SOURCES); // a jar still shows its fields
        }
        if (hasLines(annotated)) {
            String reason = !isSame ? DIFFERED : withAdvice(coversTrace ? LARGE_STATE : PARTIAL);
            return isSame && coversTrace && !plan.stateBudget().hasRefused()
                    ? Located.unchanged(annotated)
                    : new Located(annotated, Optional.of(Finding.of(Code.SOURCE_LINES_MISSING).with("reason", reason)));
        }
        return without(stories, !isSame ? DIFFERED : !coversTrace ? withAdvice(PARTIAL) : annotator.whyNoLines());
    }

    /** A scenario has been shrunk already, or is the user's own. */
    private String withAdvice(String reason) {
        return request.options().hasPlan() ? reason : reason + ". Add --shrink to get a smaller run";
    }

    private ReplayPlan plan(Trace trace, Consumer<Journal> events, Optional<String> culprit, CostModel costs) {
        Scope scope =
                trace.extent() != Trace.Extent.SELECTION
                        ? Scope.WHOLE
                        : trace.trail().isPresent() ? Scope.TRAIL : Scope.SELECTION;
        ReplayPlan plan = new ReplayPlan(events, trace.messages(), scope, culprit, costs);
        trace.trail().ifPresent(trail -> plan.followWriteFrom(trail.beginNanos()));
        if (trace.steps().stream().anyMatch(step -> step.role() == Trace.Role.FAILURE)) {
            plan.endTraceAt(trace.steps().getLast().place().nanos());
        }
        if (!request.options().hasPlan() || scope == Scope.TRAIL) { // in a small run, any change may matter
            plan.limitStateReading();
        }
        return plan;
    }

    private static boolean hasLines(List<Explanation> annotated) {
        return annotated.stream().anyMatch(each -> !each.source().isEmpty())
                || annotated.getFirst().trace().steps().stream()
                        .map(Trace.Step::execution)
                        .anyMatch(step -> !step.fields().isEmpty() || step.source().isPresent());
    }

    private static Located without(List<Explanation> stories, String reason) {
        return new Located(stories, Optional.of(Finding.of(Code.NO_SOURCE_LINES).with("reason", reason)));
    }
}
