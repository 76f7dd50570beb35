package bench.verify.steps;

import module java.base;
import bench.finding.Code;
import bench.report.RunReport;
import bench.run.result.RunResult;
import bench.search.RecordedRun;
import bench.verify.Counterexample;
import bench.verify.SearchResult;
import bench.verify.ShownRun;
import bench.verify.TestResult;
import bench.verify.TestState;
import bench.verify.TestState.StepResult;
import bench.verify.plan.Outcome;

/**
 * The step that follows a failing run. An {@link Investigation} makes a small counterexample of the run, and the
 * verdict on its replay becomes the result of the test.
 */
record FailureExplainer(TestRuns runs, RememberedRuns remembered) {

    /** Explains the failing run that the search has found, or else the last run that the user was shown. */
    StepResult explain(TestState state) throws IOException, InterruptedException {
        TestResult earlier = state.result();
        SearchResult search = state.search();
        RecordedRun failed = search.failure().orElseGet(() -> withSchedule(earlier.run().orElseThrow()));
        TestResult result = show(failed, originOfFailure(state)).withMetricsOf(earlier);

        // If an official or quiet run has failed before, scripts that read the result still get to see that run.
        boolean hasWholeRunFailed = !earlier.isValid() && !earlier.run().orElseThrow().test().hasPlan();
        if (hasWholeRunFailed) {
            TestResult whole = search.failure().isPresent() ? earlier.withLeadingFindings(result.findings()) : earlier;
            result = result.shownInPlaceOf(whole);
        }

        // After an exceeded limit, the search goes on to look for a wrong answer.
        Outcome outcome = Outcome.of(result);
        SearchResult nextSearch = outcome == Outcome.OVER_LIMITS ? search.withoutFailure() : search;
        return state.with(result).with(nextSearch).endStep(outcome);
    }

    /** Returns the part of the test that has found the failing run. */
    private static ShownRun.Origin originOfFailure(TestState state) {
        SearchResult search = state.search();
        if (search.error().isPresent()) {
            return new ShownRun.Search(search.error().get());
        }
        if (search.failure().isPresent()) {
            return ShownRun.Part.REMEMBERED_FAILURE;
        }
        return state.result().deciding().orElseThrow().origin();
    }

    /** Reads the schedule of a stored run from its journal. If the journal is incomplete, simulates the run again. */
    private RecordedRun withSchedule(RunResult stored) {
        boolean isJournalComplete = stored.store().orElseThrow().recording().failure().isEmpty();
        if (isJournalComplete) {
            return RecordedRun.ofStored(stored);
        }
        return RecordedRun.of(stored.test(), runs.player(stored.test()));
    }

    /** Makes, remembers and stores the counterexample of a failing run, and returns the verdict on its replay. */
    private TestResult show(RecordedRun failed, ShownRun.Origin origin) throws IOException, InterruptedException {
        Counterexample counterexample = new Investigation(runs).explainInStore(failed);
        if (counterexample.isReproduced()) {
            remembered.saveScenario(counterexample);
        }
        RunReport report = counterexample.replay();
        runs.writeHtmlReport(report);

        ShownRun shown = new ShownRun(origin, runs.engines.sim(), report, Optional.of(counterexample));
        TestResult result = TestResult.of(runs.plan.spec(), shown);
        if (result.isValid()) { // the failure did not repeat, so report what is known of the original run
            return result.withFindings(List.of(failed.failureFinding(Code.VALID_REPLAY)));
        }
        return result;
    }
}
