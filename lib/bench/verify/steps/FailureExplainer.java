package bench.verify.steps;

import module java.base;
import bench.finding.Code;
import bench.report.RunReport;
import bench.run.result.RunResult;
import bench.search.RecordedRun;
import bench.verify.Counterexample;
import bench.verify.RetainedRuns;
import bench.verify.SearchResult;
import bench.verify.TestEvent;
import bench.verify.TestResult;
import bench.verify.plan.Outcome;
import bench.verify.steps.TestState.StepResult;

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
        TestResult result = show(failed).withMetricsOf(earlier).withFinder(search);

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

    /** Reads the schedule of a stored run from its journal. If the journal is incomplete, simulates the run again. */
    private RecordedRun withSchedule(RunResult stored) {
        boolean isJournalComplete = stored.store().orElseThrow().recording().failure().isEmpty();
        if (isJournalComplete) {
            return RecordedRun.ofStored(stored);
        }
        return RecordedRun.of(stored.test(), runs.player(stored.test()));
    }

    /** Makes, remembers and shows the counterexample of a failing run, and returns the verdict on its replay. */
    private TestResult show(RecordedRun failed) throws IOException, InterruptedException {
        Counterexample counterexample = new Investigation(runs).explainInStore(failed);
        if (counterexample.isReproduced()) {
            new FixCheck(runs, remembered).saveScenario(counterexample);
        }
        TestEvent.Shrunk shrunk = new TestEvent.Shrunk(counterexample);
        runs.listener.on(shrunk);
        RunReport report = counterexample.replay();
        runs.reporter.writeHtmlReport(report);

        TestResult result = runs.resultOf(report).with(RetainedRuns.of(Optional.of(report), Optional.of(shrunk)));
        if (result.isValid()) { // the failure did not repeat, so report what is known of the original run
            return result.withFindings(List.of(failed.failureFinding(Code.VALID_REPLAY)));
        }
        return result;
    }
}
