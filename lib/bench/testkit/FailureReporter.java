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
import bench.report.RunReport;
import bench.report.StoredRun;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.explain.FindingText;
import bench.report.explain.RunExplainer;
import bench.report.explain.source.SourceLocator;
import bench.run.storage.RunLogs;
import bench.run.storage.Store;

/**
 * Writes the run of a failed JUnit test to {@code store/}, and words what the test's failure shows about that run.
 *
 * @param nodeErrors      a report on the run, whose findings are what nodes did wrong apart from their answers
 * @param brokenInvariant the violation of an invariant of the test, if there was one
 * @param replay          passes all events of the run to a journal
 * @param newLocator      makes the object that finds the source lines for a trace; empty if traces go without them
 */
record FailureReporter(
        Context context,
        RunReport nodeErrors,
        Optional<Violation> brokenInvariant,
        Consumer<Journal> replay,
        Optional<Function<RunExplainer, SourceLocator>> newLocator) {

    /** The folder within {@code store/} for the runs of failed tests. */
    private static final String STORE_FOLDER = "junit";

    /**
     * Stores the run, and returns the node errors, a trace, and the path of the HTML report.
     *
     * @param failure the name of the test, and the message with which it failed
     */
    String storeAndDescribe(String failure) throws IOException {
        RunExplainer explainer = nodeErrors.explainer();
        Explanation cause = cause(failure);
        SourceLocator.Annotated annotated = addSourceLines(explainer.trace(cause), explainer);
        Explanation traced = annotated.traced();
        Explanations otherFindings = nodeErrors.findings().mergedWith(annotated.notes());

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
    private Explanation cause(String failure) {
        if (brokenInvariant.isPresent()) {
            Violation violation = brokenInvariant.get();
            Verdict verdict = Verdict.of(Map.of(), List.of(violation));
            RunExplainer explainer = nodeErrors.explainer();
            Finding finding = explainer.findings(Map.of(violation.anomaly(), verdict)).getFirst();
            return explainer.explain(finding, /* getsTrace= */ true);
        }

        List<Op> requests = nodeErrors.run().history().invocations().toList();
        List<Op> lastRequest = requests.isEmpty() ? List.of() : List.of(requests.getLast());
        return FindingText.of(Finding.of(Code.FAILED_TEST).with("reason", failure)).withOperations(lastRequest);
    }

    private SourceLocator.Annotated addSourceLines(Explanation traced, RunExplainer explainer) {
        if (newLocator.isEmpty()) {
            return new SourceLocator.Annotated(traced, Explanations.NONE);
        }
        SourceLocator locator = newLocator.get().apply(explainer);
        return locator.annotateTrace(traced, replay::accept);
    }

    /** Writes the run's journal, logs, history, results and HTML report to a new folder, and returns that folder. */
    private Path store(Explanations findings) throws IOException {
        Store store = Store.create(context.absoluteFolder(), STORE_FOLDER);
        try (Recording recording = store.recording();
                RunLogs.NodeLogs logs = new RunLogs.NodeLogs(store)) {
            replay.accept(Journal.all(List.of(recording, logs)));
        }

        EdnMap results = EdnMap.NONE.with("valid?", false);
        store.writeHistory(nodeErrors.run().history());
        store.writeResults(results, RunReport.closingLine(Status.INVALID));

        StoredRun stored = new StoredRun(store.folder());
        stored.report(context.installation(), results, findings, store.recording(), nodeErrors.explainer());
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
