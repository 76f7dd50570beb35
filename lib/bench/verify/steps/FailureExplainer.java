package bench.verify.steps;

import module java.base;
import bench.engine.CostModel;
import bench.engine.Engine.Request;
import bench.engine.sim.Player;
import bench.finding.Code;
import bench.finding.Finding;
import bench.report.RunReport;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.Deadline;
import bench.search.RecordedRun;
import bench.search.shrink.CounterexampleSearch;
import bench.search.shrink.StallRemover;
import bench.verify.Counterexample;
import bench.verify.RetainedRuns;
import bench.verify.SearchResult;
import bench.verify.TestEvent;
import bench.verify.TestResult;
import bench.verify.plan.Outcome;
import bench.verify.steps.TestState.StepResult;

/**
 * The step that follows a failing run. It shrinks the run to a small counterexample, replays that counterexample, and
 * explains the replay to the user. The verdict on the replay becomes the result of the test.
 */
record FailureExplainer(TestRuns runs, RememberedRuns remembered) {

    /** Explains the failing run that the search has found, or else the last run that the user was shown. */
    StepResult explain(TestState state) throws IOException, InterruptedException {
        TestResult earlier = state.result();
        SearchResult search = state.search();
        RecordedRun failed = search.failure().orElseGet(() -> withSchedule(earlier.run().orElseThrow()));
        Optional<Deadline> deadline = runs.plan.spec().shrinkTime().map(Deadline::in);
        BooleanSupplier isOutOfTime = () -> deadline.isPresent() && deadline.get().hasPassed();

        Counterexample counterexample = shrink(failed, isOutOfTime);
        TestResult result = show(counterexample, failed, isOutOfTime).withMetricsOf(earlier).withFinder(search);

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

    /** Shrinks a failing run. A run that should not be shrunk becomes a counterexample as it is. */
    private Counterexample shrink(RecordedRun failed, BooleanSupplier isOutOfTime) {
        RunResult original = failed.result();
        if (!Counterexample.shouldShrink(runs.plan.spec(), original)) {
            return new Counterexample(original, Optional.empty(), /* mayBeSmaller= */ false, /* isOutOfTime= */ false);
        }

        runs.listener.on(new TestEvent.ShrinkingBegan(original));
        Player player = runs.player(failed.test());
        CostModel costs = CostModel.of(runs.engines.sim(), runs.requestWith(failed.test()));
        CounterexampleSearch search =
                CounterexampleSearch.withWork(failed, player, runs.shrinkListener(original), costs, isOutOfTime);
        Counterexample counterexample = Counterexample.of(runs.plan.spec(), original, search);
        runs.listener.on(new TestEvent.Idle());
        return counterexample;
    }

    /** Replays, explains and stores a counterexample, and returns the verdict on that replay. */
    private TestResult show(Counterexample counterexample, RecordedRun failed, BooleanSupplier isOutOfTime)
            throws IOException, InterruptedException {
        RunResult replay = replay(counterexample, isOutOfTime);
        if (counterexample.isReproducedBy(replay)) {
            new FixCheck(runs, remembered).saveScenario(counterexample);
            replay = withNoteOnSizes(replay, counterexample);
        }

        RunReport report = runs.reporter.explainShrunk(counterexample.original(), replay).storeResults();
        TestEvent.Shrunk shrunk = new TestEvent.Shrunk(counterexample, report, runs.reporter.findRace(report));
        runs.listener.on(shrunk);
        runs.reporter.writeHtmlReport(report);

        TestResult result = runs.resultOf(report).with(RetainedRuns.of(Optional.of(report), Optional.of(shrunk)));
        if (result.isValid()) { // the failure did not repeat, so report what is known of the original run
            return result.withFindings(List.of(failed.failureFinding(Code.VALID_REPLAY)));
        }
        return result;
    }

    /** Returns a stored run of the counterexample. Simulates one, unless the original is stored and was not shrunk. */
    private RunResult replay(Counterexample counterexample, BooleanSupplier isOutOfTime)
            throws IOException, InterruptedException {
        if (counterexample.shrunk().isPresent()) {
            Request request = runs.requestWith(counterexample.smallestOptions());
            TestOptions withFewStalls = StallRemover.withFewStalls(runs.engines.sim(), request, isOutOfTime);
            return runs.simulate(withFewStalls);
        }
        if (counterexample.original().store().isEmpty()) {
            return runs.simulate(counterexample.smallestOptions());
        }
        runs.reporter
                .awaitHtmlReports(); // the original's report may still be being written, and is about to be replaced
        return counterexample.original();
    }

    /**
     * Adds a note on the sizes that a failure needs, such as the number of overlapping requests. There is none for a
     * run whose shrinking does not reduce these sizes.
     */
    private static RunResult withNoteOnSizes(RunResult replay, Counterexample counterexample) {
        if (!replay.test().rules().shrinksSizes()) {
            return replay;
        }
        Optional<String> sizes = replay.describeSizes();
        if (sizes.isEmpty()) {
            return replay;
        }
        boolean isMinimal = counterexample.shrunk().isPresent() && !counterexample.mayBeSmaller();
        String placeholder = isMinimal ? "needed" : "so-far"; // selects the note's sentence in findings.txt
        return replay.with(Finding.of(Code.NEEDED_SIZES).with(placeholder, sizes.get()));
    }
}
