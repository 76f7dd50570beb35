package bench.report.explain.source;

import module java.base;

import bench.engine.Engine.Request;
import bench.engine.SimEngine;
import bench.engine.replay.ReplayBudget;
import bench.engine.replay.ReplayPlan;
import bench.engine.replay.ReplayPlan.Moment;
import bench.engine.replay.ReplayPlan.Scope;
import bench.engine.replay.ReplayPlan.Subject;
import bench.engine.sim.NodeRuntime;
import bench.engine.sim.NodeRuntime.Preloaded;
import bench.finding.Code;
import bench.finding.Finding;
import bench.node.NodeFailure;
import bench.report.explain.Evidence;
import bench.report.explain.Run;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.trace.Replay;
import bench.report.explain.trace.Trace;

/**
 * Finds the lines of the user's program behind the first finding of a simulated run.
 *
 * <p>An ordinary run records no stacks. So this class plans a {@link StackReplay} of the part of the run that the
 * finding is about, runs it, and lets a {@link SourceAnnotator} choose lines from what was recorded. If there are no
 * lines, or only some, the result says why.
 *
 * @param request the program, and the options of the run
 */
public record SourceLocator(SimEngine engine, Request request, Run run) {

    /**
     * In a large run, a write is followed through the fields of at most this many nodes. That needs a replay of every
     * node, which for the 25 nodes of level 3d takes more memory than all the rest of the explanation.
     */
    private static final int MAX_NODES_OF_TRAIL = 10;

    // The reasons in the notes on missing lines.
    private static final String LARGE_STATE = "in a run of this size, fields are read only for the main steps";
    private static final String DIFFERED = "the replay that records stacks differed from this run";
    private static final String NO_SOURCES = "the source files of this build were not found near the program";
    private static final String OUT_OF_BUDGET = "the replay that records them ran out of its work budget";

    /**
     * What a replay is for.
     *
     * @param quoted  the lines to which the finding points without any replay
     * @param tracer  makes the finding's trace from what a replay has recorded
     * @param culprit the failure of a node that is replayed up to its end. If empty, the trace decides which nodes are
     *                replayed
     */
    private record Target(
            Finding finding,
            List<SourceExcerpt> quoted,
            Function<Replay, Trace> tracer,
            Optional<NodeFailure> culprit) {

        /** Whether the failed node has flooded the network. The start of a flood shows the line that sends it. */
        boolean isFlood() {
            return culprit.filter(SourceAnnotator::isFlood).isPresent();
        }

        /**
         * Returns a note on missing lines, unless nobody will miss them: the finding has a line of its own, or is about
         * a node's failure, a scenario that passes, or an assertion of the user's test.
         */
        Optional<Finding> noteOnGap(Code code, String reason) {
            boolean blamesNoStep =
                    finding.detail() instanceof NodeFailure
                            || finding.is(Code.SCENARIO_PASSES)
                            || finding.is(Code.FAILED_TEST);
            boolean areLinesMissed = quoted.isEmpty() && !blamesNoStep;
            return areLinesMissed ? Optional.of(Finding.of(code).with("reason", reason)) : Optional.empty();
        }
    }

    /**
     * Returns the trace of a finding, with the source lines and the values of fields that a replay finds.
     *
     * @param tracer makes the finding's trace from what a replay has recorded
     */
    public Evidence locate(Finding finding, Function<Replay, Trace> tracer) {
        Trace outline = tracer.apply(Replay.NONE);
        Optional<NodeFailure> failure = finding.detail(NodeFailure.class);
        Optional<NodeFailure> culprit = failure.filter(this::needsReplayOfFailedNode);
        boolean hasSomethingToShow =
                failure.isPresent()
                        ? culprit.isPresent() || failure.get().exit().isPresent() || isProtocolError(failure.get())
                        : !outline.steps().isEmpty() || finding.kind() == Finding.Kind.DEAF_NODE;
        if (!hasSomethingToShow || engine.context().isDebugged()) {
            return Evidence.withoutReplay(outline);
        }

        try (var _ = engine.context().activities().begin("replaying the run for its source lines")) {
            List<SourceExcerpt> quoted =
                    finding.stack().isEmpty()
                            ? List.of()
                            : SourceFiles.of(request, engine.context()).quoteLoggedStack(finding.stack());
            Target target = new Target(finding, quoted, tracer, culprit);
            Evidence first = replay(target, outline);

            // A lost write in a large run may take two replays: only the first shows which steps have stored and lost
            // the write, and the second then records the lines of those steps.
            Trace trace = first.trace();
            boolean mayLackLines = trace.extent() == Trace.Extent.SELECTION || first.note().isPresent();
            return trace.namesStoringSteps() && mayLackLines ? replay(target, trace) : first;
        }
    }

    private static boolean isProtocolError(NodeFailure failure) {
        return failure.kind() == NodeFailure.Kind.PROTOCOL;
    }

    /**
     * Whether only a replay of the failed node can show where it floods the network, where it loops, or where it
     * printed what made it deaf. The failure of a loop in in-process Java or in Go names its line already.
     */
    private boolean needsReplayOfFailedNode(NodeFailure failure) {
        if (failure.kind() == NodeFailure.Kind.CRASH) {
            return false;
        }
        if (SourceAnnotator.isFlood(failure)) {
            return true;
        }
        NodeRuntime runtime = request.host().runtime();
        if (failure.loopingTurn().isPresent()) {
            return runtime instanceof Preloaded;
        }
        boolean isHelperScript = runtime instanceof NodeRuntime.SharedJvm;
        return !isHelperScript && run.wentDeaf(failure.node());
    }

    /** Replays the steps of an outline, which is the best trace so far, and stays the trace if that finds nothing. */
    private Evidence replay(Target target, Trace outline) {
        Replayer replayer = new Replayer(engine, request);
        Optional<String> whyNoStacks = replayer.whyNoStacks();
        if (whyNoStacks.isPresent()) {
            return Evidence.withoutLines(outline, target.noteOnGap(Code.NO_SOURCE_LINES, whyNoStacks.get()));
        }

        Subject subject = subjectOf(target, outline);
        ReplayBudget budget = new ReplayBudget(workFor(target, subject), replayer.costModel());
        ReplayPlan plan = new ReplayPlan(run.index::replay, subject, budget);
        Replayer.Recording recording;
        try {
            recording = replayer.replayForTrace(plan, target.culprit.flatMap(NodeFailure::loopingTurn));
        } catch (IOException | UncheckedIOException e) {
            String reason = "stacks could not be recorded: " + e.getMessage();
            return Evidence.withoutLines(outline, target.noteOnGap(Code.NO_SOURCE_LINES, reason));
        }

        SourceFiles files = replayer.findSourceFiles();
        SourceAnnotator annotator = new SourceAnnotator(plan::events, run.index, recording.stacks(), files);
        Trace trace = outline.steps().isEmpty() ? outline : target.tracer.apply(annotator.replay());
        List<SourceExcerpt> excerpts = annotator.chooseExcerpts(target.finding, target.quoted, trace);
        Optional<SourceExcerpt> endlessWait = annotator.findEndlessLockWait();

        boolean hasExcerpts = !target.quoted.isEmpty() || !excerpts.isEmpty() || endlessWait.isPresent();
        boolean lacksSources =
                request.host().isInProcess() && request.program().build().isEmpty() && !files.hasFoundUserFile();
        Optional<Finding> note;
        if (lacksSources) {
            note = target.noteOnGap(Code.NO_SOURCE_LINES, NO_SOURCES); // a jar still shows its fields
        } else if (!hasExcerpts && !hasLinesOrFields(trace)) {
            Optional<Finding> why =
                    noteOnEarlyEnd(Code.NO_SOURCE_LINES, target, recording, budget)
                            .or(() -> target.noteOnGap(Code.NO_SOURCE_LINES, annotator.whyNoLines()));
            return Evidence.withoutLines(outline, why);
        } else {
            note = noteOnEarlyEnd(Code.SOURCE_LINES_MISSING, target, recording, budget);
            if (note.isEmpty() && budget.hasRefusedCopy()) {
                note = target.noteOnGap(Code.SOURCE_LINES_MISSING, withAdviceToShrink(LARGE_STATE));
            }
        }
        return new Evidence(trace, excerpts, endlessWait, annotator.replay().turns(), note);
    }

    /** Returns a note that says why a replay has not recorded all that was planned, or empty if it has. */
    private Optional<Finding> noteOnEarlyEnd(
            Code code, Target target, Replayer.Recording recording, ReplayBudget budget) {
        if (budget.isExhausted() && !target.isFlood()) {
            return Optional.of(Finding.of(code).with("reason", withAdviceToShrink(OUT_OF_BUDGET)));
        }
        return recording.matchesRun() ? Optional.empty() : target.noteOnGap(code, DIFFERED);
    }

    /** Appends the advice to shrink the run, except for a scenario, which is shrunk already or is the user's own. */
    private String withAdviceToShrink(String reason) {
        return request.options().hasPlan() ? reason : reason + ". Add --shrink to get a smaller run";
    }

    /** Returns what a replay must record for the steps of a trace. */
    private Subject subjectOf(Target target, Trace trace) {
        Scope scope = trace.extent() == Trace.Extent.SELECTION ? Scope.SELECTION : Scope.WHOLE;

        // If a request was retried too often to replay all tries, the first try still shows the line that sent it.
        List<Long> messages = new ArrayList<>(trace.messages());
        SourceAnnotator.firstTryId(target.finding).ifPresent(messages::addFirst);

        Set<Moment> timers =
                trace.steps().stream()
                        .map(Trace.Step::place)
                        .filter(place -> !place.node().isEmpty())
                        .map(place -> new Moment(place.node(), place.nanos()))
                        .collect(Collectors.toSet());

        boolean followsWrite = trace.trail().isPresent() && run.nodes().size() <= MAX_NODES_OF_TRAIL;
        OptionalLong trailBegin =
                followsWrite ? OptionalLong.of(trace.trail().get().beginNanos()) : OptionalLong.empty();

        boolean showsFailure = trace.steps().stream().anyMatch(step -> step.role() == Trace.Role.FAILURE);
        OptionalLong failure =
                showsFailure ? OptionalLong.of(trace.steps().getLast().place().nanos()) : OptionalLong.empty();
        return new Subject(scope, messages, timers, target.culprit.map(NodeFailure::node), trailBegin, failure);
    }

    /** Returns the size of a replay's budget. A flood would use up any. */
    private Duration workFor(Target target, Subject subject) {
        boolean needsAllNodes = subject.scope() == Scope.WHOLE || subject.trailBeginNanos().isPresent();
        boolean isLong = !target.isFlood() && (needsAllNodes || request.options().hasPlan());
        return isLong ? ReplayBudget.LONG : ReplayBudget.SHORT;
    }

    private static boolean hasLinesOrFields(Trace trace) {
        return trace.steps().stream()
                .map(Trace.Step::execution)
                .anyMatch(execution -> !execution.fields().isEmpty() || execution.source().isPresent());
    }
}
