package bench.report;

import module java.base;
import bench.base.Context;
import bench.check.Anomaly;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.finding.Frame;
import bench.node.NodeFailure;
import bench.program.BinAdvice;
import bench.program.Program;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.explain.FindingText;
import bench.report.explain.OldCommitNote;
import bench.report.explain.RunExplainer;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.StarvationNote;
import bench.report.explain.ViolationDetail;
import bench.report.explain.log.CrashExplainer;
import bench.report.explain.log.LastWords;
import bench.report.explain.source.SourceAnnotator;
import bench.report.explain.source.SourceFiles;
import bench.run.log.HelperLine;
import bench.run.result.RunResult;
import bench.run.storage.Store;

/**
 * Turns the findings of a run into explanations: sentences, lines of the user's source, and for the first finding a
 * trace.
 *
 * <p>A checker's violation is explained by its proof, a node that has aborted the run by its log, and any other finding
 * by its sentences in {@code findings.txt}.
 *
 * @param program the user's program. Like its {@code sources}, it is looked up only if a finding needs it
 */
record FindingRenderer(
        RunResult run,
        RunExplainer explainer,
        Supplier<Program> program,
        Supplier<SourceFiles> sources,
        Context context) {

    /** Explains these findings, of which the first is the most important. */
    Explanations render(List<Finding> findings) {
        List<Explanation> rendered = new ArrayList<>();
        for (Finding finding : findings) {
            if (finding.detail() instanceof ViolationDetail) {
                // The trace shows a violation that comes first, or that the first finding has caused.
                boolean isFirst = rendered.isEmpty();
                boolean getsTrace = isFirst || findings.getFirst().detail().equals(new Detail.CauseOf(finding));
                rendered.add(explainViolation(run, explainer, finding, getsTrace));
            } else if (finding.detail() instanceof NodeFailure failure) {
                rendered.add(explainNodeFailure(finding, failure));
            } else {
                rendered.add(explainByTemplate(finding));
            }
        }
        if (!rendered.isEmpty()) {
            rendered.set(0, withTraceIfUseful(explainer, rendered.getFirst()));
        }
        return new Explanations(rendered);
    }

    /**
     * Explains a checker's violation, with the notes and the workload's advice that apply to it.
     *
     * @param getsTrace whether a trace will show its operations, so that the text need not list them
     */
    static Explanation explainViolation(RunResult run, RunExplainer explainer, Finding violation, boolean getsTrace) {
        Explanation explained = explainer.explain(violation, getsTrace);
        explained = OldCommitNote.addTo(explained, explainer.run);
        explained = StarvationNote.addTo(explained, run);

        List<String> advice = Anomaly.named(violation.code()).advice(run.test().workload());
        return explained.withHint(Stream.concat(advice.stream(), explained.hint().stream()).toList());
    }

    /**
     * Adds the trace to the first explanation of a run, if that is a violation, the cause of one, or an error. A misuse
     * of the helper has no steps of its own, and for any other warning its source line is enough.
     */
    static Explanation withTraceIfUseful(RunExplainer explainer, Explanation first) {
        Finding finding = first.finding();
        boolean showsViolation =
                finding.detail() instanceof ViolationDetail || finding.detail() instanceof Detail.CauseOf;
        boolean isErrorWithSteps =
                finding.severity() == Finding.Severity.ERROR && finding.kind() != Finding.Kind.MISUSE;
        return showsViolation || isErrorWithSteps ? explainer.trace(first) : first;
    }

    /** Explains how a node has aborted the run. Advice on how the program was started replaces any other hint. */
    private Explanation explainNodeFailure(Finding finding, NodeFailure failure) {
        Path logFile = Store.nodeLog(run.store().orElseThrow().folder(), finding.nodes().getFirst());
        Explanation explained = explainFromLog(failure, HelperLine.stripTags(LastWords.readTail(logFile)));

        Optional<String> advice = BinAdvice.hintAfterCrash(program.get().file(), context);
        return advice.isPresent() ? explained.withHint(List.of(advice.get())) : explained;
    }

    /** Explains a failure, and points to the first frame of the user's program, below any frames of libraries. */
    private Explanation explainFromLog(NodeFailure failure, String log) {
        Explanation explained = CrashExplainer.explainFailure(failure, explainer.run, LastWords.linesToShow(log));
        boolean hasExited = CrashExplainer.hasExited(failure);

        List<Frame> stack = new ArrayList<>(explained.finding().stack());
        if (hasExited) {
            stack.addAll(LastWords.stackFrames(log)); // an exception keeps only the frames that are logged next to it
        }
        if (stack.isEmpty()) {
            return explained;
        }

        List<SourceExcerpt> code = SourceAnnotator.quoteLoggedStack(stack, sources.get());
        Explanation withCode = CrashExplainer.withCode(explained, code);
        if (hasExited && !code.isEmpty()) {
            return withCode.withLog(LastWords.linesToShowWithFrame(log, code.getFirst().frame()));
        }
        return withCode;
    }

    /** Explains a finding with the sentences for its code. They name only the frames whose source is shown. */
    private Explanation explainByTemplate(Finding finding) {
        List<SourceExcerpt> code =
                finding.stack().isEmpty()
                        ? List.of()
                        : SourceAnnotator.quoteLoggedStack(finding.stack(), sources.get());
        List<Frame> shownFrames = code.stream().map(SourceExcerpt::frame).toList();
        return FindingText.of(finding.withStack(shownFrames)).withSource(code);
    }
}
