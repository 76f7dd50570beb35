import module java.base;

import bench.check.Verdict;
import bench.finding.Finding;
import bench.history.History;
import bench.history.Journal;
import bench.net.ReplyLinker;
import bench.node.NodeFailure;
import bench.report.RunExplainer;
import bench.report.explain.Evidence;
import bench.report.explain.Explanation;
import bench.report.explain.FindingText;
import bench.report.explain.Run;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.ViolationFindings;
import bench.report.explain.Wording;
import bench.report.explain.log.Abort;
import bench.report.explain.log.CrashExplainer;
import bench.report.explain.source.SourceFiles;
import bench.report.explain.trace.Trace;
import bench.run.result.RunResult;

/** Explains single parts of a run that a test has made up or recorded. */
record Explainer(Run run) {

    Explainer(History history, Consumer<Journal> events) {
        this(
                new Run(
                        history,
                        Histories.accesses(history),
                        journal -> events.accept(new ReplyLinker(journal)),
                        false,
                        false));
    }

    /** Each violation, without a trace. */
    List<Explanation> tell(Map<String, Verdict> verdicts) {
        List<Finding> violations = new ViolationFindings(run, verdicts).create();
        return violations.stream()
                .flatMap(violation ->
                        Wording.withoutSources(run)
                                .explainAll(List.of(violation), Evidence.NONE, List.of())
                                .ranked()
                                .stream())
                .toList();
    }

    /** The first violation, with its trace. */
    Explanation leading(Map<String, Verdict> verdicts) {
        return traced(new ViolationFindings(run, verdicts).create().getFirst());
    }

    Explanation traced(Finding finding) {
        return RunExplainer.explainAlone(finding, run, List.of(), Optional.empty()).explanation();
    }

    Explanation tell(NodeFailure broken, List<String> log) {
        Abort abort = new CrashExplainer(broken, run, String.join("\n", log), Optional.empty());
        Supplier<SourceFiles> noSources = () -> new SourceFiles(List.of(), Path.of(""));
        Wording wording = new Wording(run, Optional.of(abort), noSources, Optional.empty());
        return wording.explainAll(List.of(abort.finding()), Evidence.NONE, List.of()).ranked().getFirst();
    }

    /** An explanation with this title and trace, which points to these lines. */
    static Explanation madeUp(Finding finding, String title, List<SourceExcerpt> source, Trace trace) {
        Finding located = finding.withStack(source.stream().map(SourceExcerpt::frame).toList());
        return new Explanation(located, title, List.of(title), List.of(), "", List.of(), source, trace, "", 0);
    }

    /** A trace without a trail, Raft tables or a crash. */
    static Trace trace(
            List<Trace.Step> steps,
            long messageCount,
            Trace.Extent extent,
            List<Trace.Code> listing,
            Map<Integer, String> clients,
            Trace.Coverage coverage) {
        return new Trace(steps, messageCount, extent, listing, clients, coverage, null, null, null);
    }

    /** A violation with these sentences. */
    static Explanation madeUp(List<String> text, List<String> hint, List<Integer> operations) {
        return new Explanation(
                Finding.of("lost", Finding.Kind.VIOLATION, Finding.Severity.ERROR).withEvidence(operations, List.of()),
                text.getFirst(),
                text,
                hint,
                "",
                List.of(),
                List.of(),
                Trace.NONE,
                "",
                0);
    }

    /** The text of each finding of this kind that was noticed during a run. */
    static List<String> texts(RunResult run, Finding.Kind kind) {
        return run.findings(kind).stream().map(finding -> String.join("\n", FindingText.of(finding).text())).toList();
    }
}
