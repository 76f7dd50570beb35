package bench.verify.steps;

import module java.base;
import bench.base.Context;
import bench.base.os.BackgroundTask;
import bench.engine.Engine.Request;
import bench.engine.Engines;
import bench.engine.SimEngine;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.Journal;
import bench.report.RunReport;
import bench.report.cost.Profile;
import bench.report.cost.Sample;
import bench.report.explain.Explanations;
import bench.report.explain.Run;
import bench.report.explain.source.CostSampler;
import bench.report.explain.source.SourceLocator;
import bench.run.result.RunResult;
import bench.search.why.RaceDiagnosis;

/**
 * Explains the runs of a test, and writes their reports into the store.
 *
 * <p>An ordinary run records no stacks. To point at lines of the user's program, a simulated run is therefore replayed:
 * for the trace of a failure, or for the profile that shows what the messages cost.
 */
final class RunReporter {

    /**
     * A passing scenario with more requests than this gets no source lines. Nobody reads it step by step, and its
     * replay would take longer than its run.
     */
    private static final int MAX_REPLAYED_REQUESTS = 50;

    private final SimEngine sim;
    private final Context context;
    private final Request testRequest;

    /** Tells the user that a file could not be written. */
    private final Consumer<Finding> onNotStored;

    /** The task that writes an HTML report in the background. It returns a finding if that fails. */
    private Optional<BackgroundTask<Optional<Finding>>> pendingHtmlReport = Optional.empty();

    RunReporter(Engines engines, Request testRequest, Consumer<Finding> onNotStored) {
        this.sim = engines.sim();
        this.context = engines.context();
        this.testRequest = testRequest;
        this.onNotStored = onNotStored;
    }

    /** Explains a run of any engine, without the source lines that only a replay can find. */
    RunReport explainWithoutReplay(RunResult run) throws IOException {
        try (var _ = context.activities().begin("explaining the run")) {
            return RunReport.of(run, testRequest, context);
        }
    }

    /** Explains a simulated run, with source lines in its trace or in its profile. */
    RunReport explain(RunResult run) throws IOException {
        return withSourceLines(explainWithoutReplay(run));
    }

    /**
     * Explains a shrunk run, without the findings that only the shrinking has caused. If such a finding had the trace,
     * the next finding gets a trace instead.
     */
    RunReport explainShrunk(RunResult original, RunResult shrunk) throws IOException {
        RunReport complete = explain(shrunk);
        RunReport relevant = complete.withoutShrinkArtifacts(original);
        boolean hasKeptTrace = relevant.findings().firstTrace().equals(complete.findings().firstTrace());
        return hasKeptTrace ? relevant : withSourceLines(relevant.withTraceOnFirstFinding());
    }

    /** Adds source lines to the findings, unless the run only exceeds a limit, and to the profile, if that is shown. */
    private RunReport withSourceLines(RunReport report) {
        RunResult run = report.run();
        boolean onlyExceedsLimit = report.failsByCost() && run.failure().isEmpty();
        RunReport located = onlyExceedsLimit ? report : withLinesInFindings(report);

        boolean showsProfile = !run.ending().isFailure() || report.failsByCost();
        return showsProfile ? located.withProfile(() -> profileWithLines(report)) : located;
    }

    private RunReport withLinesInFindings(RunReport report) {
        try (var _ = context.activities().begin("replaying the run for its source lines")) {
            return report.withReplayedFindings(locator(report).addSourceLines(report.findings(), report.run()));
        }
    }

    /** Returns the profile of a run, with source lines from a replay of some of its messages. */
    private Profile profileWithLines(RunReport report) {
        Run recorded = report.explainer().run;
        List<Long> wantedMessages = new ArrayList<>(recorded.profiler().exampleMessageIds());
        if (report.failsByCost()) {
            wantedMessages.addAll(recorded.profiler().slowHopMessageIds());
        }
        Sample sample = CostSampler.replayAndSample(sim, requestOf(report), recorded, wantedMessages);

        boolean wasStoppedForTraffic = report.run().failure().isPresent();
        return wasStoppedForTraffic
                ? recorded.profiler().buildProfileOfMessageStorm(sample)
                : recorded.profiler().profile(sample);
    }

    /** If the run is a short scenario that passes, adds the trace of its steps, with source lines. */
    RunReport withTraceOfPassingScenario(RunReport report) {
        RunReport traced = report.withTraceIfScenarioPassed();
        if (traced.passTrace().isEmpty()) {
            return traced;
        }

        RunResult run = report.run();
        if (run.operations() > MAX_REPLAYED_REQUESTS) {
            String reason = "this scenario passes, and has more than " + MAX_REPLAYED_REQUESTS + " requests";
            Finding noLines = Finding.of(Code.NO_SOURCE_LINES).with("reason", reason);
            return traced.with(traced.findings().mergedWith(Explanations.of(List.of(noLines))));
        }

        try (var _ = context.activities().begin("replaying the run for its source lines")) {
            Consumer<Journal> events = run.store().orElseThrow().recording()::replay;
            SourceLocator.Annotated annotated = locator(report).annotateTrace(traced.passTrace().get(), events);
            return traced.withPassTrace(annotated.traced()).with(traced.findings().mergedWith(annotated.notes()));
        }
    }

    private SourceLocator locator(RunReport report) {
        return new SourceLocator(sim, requestOf(report), testRequest.options(), report.explainer());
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
