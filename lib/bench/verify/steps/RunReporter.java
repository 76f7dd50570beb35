package bench.verify.steps;

import module java.base;

import bench.base.Context;
import bench.base.os.BackgroundTask;
import bench.engine.Engine.Request;
import bench.engine.Engines;
import bench.engine.SimEngine;
import bench.finding.Finding;
import bench.report.RunExplainer;
import bench.report.RunReport;
import bench.search.why.RaceDiagnosis;

/**
 * Explains the runs of a test, and writes their reports into the store.
 */
final class RunReporter {

    final RunExplainer explainer;

    private final SimEngine sim;
    private final Context context;
    private final Request testRequest;

    /** Tells the user that a file could not be written. */
    private final Consumer<Finding> onNotStored;

    /** The task that writes an HTML report in the background. It returns a finding if that fails. */
    private Optional<BackgroundTask<Optional<Finding>>> pendingHtmlReport = Optional.empty();

    RunReporter(Engines engines, Request testRequest, Optional<String> level, Consumer<Finding> onNotStored) {
        this.explainer = new RunExplainer(engines.sim(), testRequest, level);
        this.sim = engines.sim();
        this.context = engines.context();
        this.testRequest = testRequest;
        this.onNotStored = onNotStored;
    }

    private Request requestOf(RunReport report) {
        return testRequest.withOptions(report.run().test());
    }

    /**
     * Returns the race behind a simulated failure, if the run fails only when its threads stall. A stale read of a
     * store does not count: without stalls, requests reach the store in another order, and it may answer with the
     * newest value by chance.
     */
    Optional<RaceDiagnosis.Race> findRace(RunReport report) {
        if (report.run().isRunaway() || report.failsByStaleRead()) {
            return Optional.empty();
        }
        return RaceDiagnosis.diagnose(sim, requestOf(report));
    }

    /** Writes the results and the HTML report of a run. Returns the report with notes on what could not be written. */
    RunReport store(RunReport report) throws IOException {
        RunReport stored = report.storeResults();
        writeHtmlReport(stored);
        return stored;
    }

    /** Writes the HTML report of a run, with its profile and its explanations. */
    void writeHtmlReport(RunReport report) {
        try (var _ = context.activities().begin("writing the report")) {
            report.storeHtmlReport(context.installation()).ifPresent(onNotStored);
        }
    }

    /** Starts writing the HTML report of a run, so that shrinking or the search can go on meanwhile. */
    void writeHtmlReportInBackground(RunReport report) throws IOException {
        awaitHtmlReports();
        pendingHtmlReport = Optional.of(BackgroundTask.start(() -> report.storeHtmlReport(context.installation())));
    }

    /** Waits until no report is being written in the background. */
    void awaitHtmlReports() throws IOException {
        if (pendingHtmlReport.isPresent()) {
            pendingHtmlReport.get().await().ifPresent(onNotStored);
            pendingHtmlReport = Optional.empty();
        }
    }
}
