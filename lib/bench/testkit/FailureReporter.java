package bench.testkit;

import module java.base;

import bench.base.Context;
import bench.check.Status;
import bench.check.Verdict;
import bench.check.Violation;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.Journal;
import bench.history.Op;
import bench.history.Recording;
import bench.history.format.EdnMap;
import bench.report.RunExplainer;
import bench.report.RunReport;
import bench.report.StoredRun;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.explain.Run;
import bench.report.explain.ViolationFindings;
import bench.report.explain.source.SourceLocator;
import bench.run.storage.RunLogs;
import bench.run.storage.Store;

/**
 * Writes the run of a failed JUnit test to {@code store/}, and words what the test's failure shows about that run.
 *
 * @param nodeErrors      what nodes did wrong apart from their answers
 * @param brokenInvariant the violation of an invariant of the test, if there was one
 * @param newLocator      makes the object that finds the source lines for a trace; empty if traces go without them
 */
record FailureReporter(
        Context context,
        Run run,
        Explanations nodeErrors,
        Optional<Violation> brokenInvariant,
        Optional<Function<Run, SourceLocator>> newLocator) {

    /**
     * Stores the run, and returns the node errors, a trace, and the path of the HTML report.
     *
     * @param failure the name of the test, and the message with which it failed
     */
    String storeAndDescribe(String failure) throws IOException {
        Optional<SourceLocator> locator = newLocator.map(make -> make.apply(run));
        RunExplainer.Traced explained = RunExplainer.explainAlone(cause(failure), run, List.of(), locator);
        Explanation traced = explained.explanation();
        Explanations otherFindings = nodeErrors.mergedWith(Explanations.of(explained.note().stream().toList()));

        Path folder = store(new Explanations(List.of(traced)).mergedWith(otherFindings));

        String findingsText = textNotIn(failure, otherFindings);
        String reportLine = "Report: " + context.shown(folder.resolve("report.html"));
        if (traced.trace().steps().isEmpty()) {
            return findingsText + reportLine;
        }
        String heading = brokenInvariant.isPresent() ? "Up to that step:" : "Up to the last request:";
        return TraceMessage.of(failure, findingsText + heading, traced, folder, context) + "\n" + reportLine;
    }

    /** Returns what the trace leads up to: the step that broke an invariant, or else the test's last request. */
    private Finding cause(String failure) {
        if (brokenInvariant.isPresent()) {
            Violation violation = brokenInvariant.get();
            Verdict verdict = Verdict.of(Map.of(), List.of(violation));
            return new ViolationFindings(run, Map.of(violation.anomaly(), verdict)).create().getFirst();
        }

        List<Op> requests = run.history.invocations().toList();
        List<Integer> lastRequest = requests.isEmpty() ? List.of() : List.of(requests.getLast().index());
        return Finding.of(Code.FAILED_TEST).with("reason", failure).withEvidence(lastRequest, List.of());
    }

    /** Writes the run's journal, logs, history, results and HTML report to a new folder, and returns that folder. */
    private Path store(Explanations findings) throws IOException {
        Store store = Store.create(context.absoluteFolder(), StoredRun.JUNIT_FOLDER);
        try (Recording recording = store.recording();
                RunLogs.NodeLogs logs = new RunLogs.NodeLogs(store)) {
            run.index.replay(Journal.all(List.of(recording, logs)));
        }

        EdnMap results = EdnMap.NONE.with("valid?", false);
        store.writeHistory(run.history);
        store.writeResults(results, RunReport.closingLine(Status.INVALID));

        StoredRun stored = new StoredRun(store.folder());
        stored.report(context.installation(), results, findings, store.recording(), run);
        return store.folder();
    }

    /** Returns the text of the findings that the failure's message does not already contain, each with a newline. */
    private static String textNotIn(String failure, Explanations findings) {
        return findings.ranked().stream()
                .map(ClusterRun::textOf)
                .filter(text -> !failure.contains(text))
                .map(text -> text + "\n")
                .collect(Collectors.joining());
    }
}
