import module java.base;
import bench.check.Verdict;
import bench.finding.Finding;
import bench.history.History;
import bench.history.Journal;
import bench.net.ReplyLinker;
import bench.node.NodeFailure;
import bench.report.explain.Explanation;
import bench.report.explain.FindingText;
import bench.report.explain.Run;
import bench.report.explain.RunExplainer;
import bench.report.explain.log.CrashExplainer;
import bench.run.result.RunResult;

/** Explains single parts of a run that a test has made up or recorded. */
record Explainer(RunExplainer stories) {

    Explainer(History history, Consumer<Journal> events) {
        this(
                new RunExplainer(
                        new Run(
                                history,
                                Histories.accesses(history),
                                journal -> events.accept(new ReplyLinker(journal)),
                                false)));
    }

    List<Explanation> tell(Map<String, Verdict> verdicts) {
        return stories.findings(verdicts).stream()
                .map(stories::checkForStaleRead)
                .map(finding -> stories.explain(finding, false))
                .toList();
    }

    /** The first violation, with its trace. */
    Explanation leading(Map<String, Verdict> verdicts) {
        return stories.trace(stories.explain(stories.checkForStaleRead(stories.findings(verdicts).getFirst()), true));
    }

    Explanation tell(NodeFailure broken, List<String> log) {
        return CrashExplainer.explainFailure(broken, stories.run, log);
    }

    /** A violation with these sentences. */
    static Explanation madeUp(List<String> text, List<String> hint, List<Integer> operations) {
        return new Explanation(
                Finding.of("lost", Finding.Kind.VIOLATION, Finding.Severity.ERROR).withEvidence(operations, List.of()),
                text.getFirst(),
                text,
                hint);
    }

    /** The text of each finding of this kind that was noticed during a run. */
    static List<String> texts(RunResult run, Finding.Kind kind) {
        return run.findings(kind).stream().map(finding -> String.join("\n", FindingText.of(finding).text())).toList();
    }
}
