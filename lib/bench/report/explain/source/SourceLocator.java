package bench.report.explain.source;

import module java.base;
import bench.engine.Engine.Request;
import bench.engine.SimEngine;
import bench.engine.replay.Turn;
import bench.engine.sim.NodeRuntime;
import bench.engine.sim.NodeRuntime.Preloaded;
import bench.finding.Finding;
import bench.finding.Finding.Kind;
import bench.finding.Finding.Severity;
import bench.history.Journal;
import bench.node.NodeFailure;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.explain.RunExplainer;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.ViolationDetail;
import bench.report.explain.log.CrashExplainer;
import bench.report.explain.mistake.BulkReadNote;
import bench.report.explain.mistake.WaitingHandlerNote;
import bench.report.explain.source.AnnotatingReplay.Annotation;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;

/**
 * Finds the lines of the user's program behind the explanation of a simulated run.
 *
 * <p>An ordinary run records no stacks, so the lines come from an {@link AnnotatingReplay}. This class decides whether
 * a finding needs a replay, and of which nodes. If there are no lines, or only some, a note tells the user why.
 *
 * <p>Only the <i>leading</i> explanation gets lines. It explains the run's first problem. A node is called
 * <i>deaf</i> if it has printed something after which Maelstrom no longer reads its output.
 *
 * @param request the program, and the options of the run
 * @param test    the options of the whole test. Its quiet run and its shrunk runs lack some of the faults
 */
public record SourceLocator(SimEngine engine, Request request, TestOptions test, RunExplainer explainer) {

    /**
     * An explanation whose trace has source lines, as far as they were found.
     *
     * @param notes says why the trace has no lines if the replay ran out of its budget, and is empty otherwise
     */
    public record Annotated(Explanation traced, Explanations notes) {}

    /**
     * Adds source lines and the values of fields to the leading explanation of a stored run. If the replay reveals a
     * deadlock that can be the cause, that deadlock becomes the leading explanation.
     */
    public Explanations addSourceLines(Explanations findings, RunResult run) {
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
            located = newReplay(events).replayTracedNodes(leading, annotator -> annotateLeading(annotator, findings));
        } else {
            return findings;
        }

        List<Explanation> updated = new ArrayList<>(located.explanations());
        updated.addAll(findings.ranked().subList(1, findings.ranked().size()));
        Explanations result = new Explanations(updated);

        // If the run was aborted, or the explanation has excerpts of its own, the user will not miss further lines.
        boolean dependsOnReplay = run.failure().isEmpty() && leading.source().isEmpty();
        boolean showsNote = located.isOutOfBudget() || dependsOnReplay;
        return showsNote ? result.mergedWith(located.explainedNotes()) : result;
    }

    /** Annotates the leading explanation. Below a failure's title, names the common mistakes that the replay shows. */
    private List<Explanation> annotateLeading(SourceAnnotator annotator, Explanations findings) {
        Explanation leading = findings.problems().getFirst();
        List<Explanation> annotated = new ArrayList<>(DeadlockExplainer.annotateWithDeadlock(annotator, leading));
        if (leading.finding().severity() != Severity.ERROR) {
            return annotated;
        }
        List<Turn> turns = annotator.turns();
        WaitingHandlerNote waitingHandler = new WaitingHandlerNote(explainer.run, test, request.usesHelper(), turns);
        List<Finding> all = findings.ranked().stream().map(Explanation::finding).toList();
        List<String> notes = new ArrayList<>(waitingHandler.linesFor(leading.finding(), all));
        if (request.options().has(TestOption.BULK_INPUT)) {
            notes.addAll(new BulkReadNote(explainer.run).lines());
        }
        if (!notes.isEmpty()) {
            annotated.set(0, withAdvice(annotated.getFirst(), notes));
        }
        return annotated;
    }

    /** Adds notes on a mistake to an explanation, and records that in its finding. */
    private static Explanation withAdvice(Explanation explanation, List<String> notes) {
        Explanation advised = explanation.withMoreLines(notes);
        if (advised.finding().detail() instanceof ViolationDetail detail) {
            return advised.with(advised.finding().with(detail.asAdvised()));
        }
        return advised;
    }

    /** Adds source lines and the values of fields to the trace of a run that passes, or that is not stored. */
    public Annotated annotateTrace(Explanation traced, Consumer<Journal> events) {
        if (traced.trace().steps().isEmpty()) {
            return new Annotated(traced, Explanations.NONE);
        }
        Located located = newReplay(events).replayTracedNodes(traced);
        Explanations notes = located.isOutOfBudget() ? located.explainedNotes() : Explanations.NONE;
        return new Annotated(located.explanations().getFirst(), notes);
    }

    /** Finds the lines for a run that a node has aborted: it has crashed, floods the network, loops, or is deaf. */
    private Located locateNodeFailure(Explanation explanation, NodeFailure failure, Consumer<Journal> events) {
        Located unchanged = Located.withoutNote(List.of(explanation));
        if (CrashExplainer.hasExited(failure)) {
            return failure.exit().isPresent() ? newReplay(events).replayTracedNodes(explanation) : unchanged;
        }
        if (failure.kind().isRunaway() || failure.kind() == NodeFailure.Kind.OVERLOAD) {
            Annotation withOneSender = annotator -> List.of(withOnlyFirstSender(annotator.annotate(explanation)));
            return newReplay(events).replayFailedNode(explanation, failure, withOneSender);
        }
        if (needsReplayOfFailedNode(failure)) {
            return newReplay(events).replayFailedNode(explanation, failure);
        }
        return failure.kind() == NodeFailure.Kind.PROTOCOL
                ? newReplay(events).replayTracedNodes(explanation)
                : unchanged;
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
        NodeRuntime runtime = engine.chooseRuntime(request);
        if (failure.loopingTurn().isPresent()) {
            return runtime instanceof Preloaded;
        }
        boolean isHelperScript = runtime instanceof NodeRuntime.SharedJvm;
        return !isHelperScript && explainer.run.wentDeaf(failure.node());
    }

    private AnnotatingReplay newReplay(Consumer<Journal> events) {
        return new AnnotatingReplay(engine, request, explainer, events);
    }
}
