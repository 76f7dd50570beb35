package bench.verify.steps;

import module java.base;
import bench.engine.CostModel;
import bench.finding.Code;
import bench.finding.Finding;
import bench.report.RunReport;
import bench.rules.Rule;
import bench.run.result.RunResult;
import bench.search.Deadline;
import bench.search.RecordedRun;
import bench.search.shrink.CounterexampleSearch;
import bench.search.shrink.StallRemover;
import bench.verify.Counterexample;
import bench.verify.RetainedRuns;
import bench.verify.TestEvent;
import bench.verify.TestResult;
import bench.verify.plan.Outcome;
import bench.verify.steps.TestState.After;

/** The steps that follow a failing run: they shrink it and explain it. */
record FailureExplainer(TestRuns runs, RememberedRuns remembered) {

    /** Explains the failure of the search, or else that of the last run that was shown. */
    After explain(TestState state) throws IOException, InterruptedException {
        Optional<RecordedRun> ofSearch = state.search().failure();
        RecordedRun failed = ofSearch.orElseGet(() -> recorded(state.result().run().orElseThrow()));
        Optional<Deadline> deadline = runs.test.spec().shrinkTime().map(Deadline::in);
        BooleanSupplier isLate = () -> deadline.isPresent() && deadline.get().isOver();
        TestResult shown =
                show(shrink(failed, isLate), failed, isLate).withFiguresOf(state.result()).foundBy(state.search());
        boolean followsWholeRun = !state.result().isValid() && !state.result().run().orElseThrow().test().hasPlan();
        TestResult result =
                !followsWholeRun
                        ? shown
                        : shown.after(ofSearch.isEmpty() ? state.result() : state.result().ledBy(shown.findings()));
        Outcome outcome = Outcome.of(result);
        return state.with(result)
                .with(outcome == Outcome.OVER_LIMITS ? state.search().withoutFailure() : state.search())
                .after(outcome);
    }

    /** A journal that is incomplete does not have the whole schedule. */
    private RecordedRun recorded(RunResult stored) {
        return stored.store().orElseThrow().recording().failure().isEmpty()
                ? RecordedRun.ofStored(stored)
                : RecordedRun.of(stored.test(), runs.player(stored.test()));
    }

    private Counterexample shrink(RecordedRun run, BooleanSupplier isLate) {
        if (!Counterexample.getsShrunk(runs.test.spec(), run.result())) {
            return new Counterexample(run.result(), Optional.empty(), false, false);
        }
        runs.listener.on(new TestEvent.ShrinkingBegan(run.result()));
        Counterexample small =
                Counterexample.of(
                        runs.test.spec(),
                        run.result(),
                        CounterexampleSearch.withWork(
                                run,
                                runs.player(run.test()),
                                runs.shrinkListener(run.result()),
                                CostModel.of(runs.engines.sim(), runs.test.request().withOptions(run.test())),
                                isLate));
        runs.listener.on(new TestEvent.Idle());
        return small;
    }

    /** Stores and explains the run of a counterexample, and gives the verdict on it. */
    private TestResult show(Counterexample small, RecordedRun failed, BooleanSupplier isLate)
            throws IOException, InterruptedException {
        RunResult replay = replay(small, isLate);
        if (small.isShownBy(replay)) {
            remembered.keepScenario(small);
            replay = neededSizes(small, replay).map(replay::with).orElse(replay);
        }
        RunReport report = runs.explainAsPartOf(small.original(), replay).storeResults();
        TestEvent.Shrunk shrunk = new TestEvent.Shrunk(small, report, runs.race(report));
        runs.listener.on(shrunk);
        runs.storePage(report);
        TestResult shown = runs.resultOf(report).with(RetainedRuns.of(Optional.of(report), Optional.of(shrunk)));
        return !shown.isValid() ? shown : shown.and(List.of(failed.describeIn(Code.VALID_REPLAY)));
    }

    /** Says what sizes a failure needed, if shrinking has looked for them. */
    private Optional<Finding> neededSizes(Counterexample small, RunResult replay) {
        if (!replay.test().follows(Rule.SHRINK_SIZES)) {
            return Optional.empty();
        }
        String certainty = small.shrunk().isPresent() && !small.mayBeSmaller() ? "needed" : "so-far";
        return replay.describeSizes().map(sizes -> Finding.of(Code.NEEDED_SIZES).with(certainty, sizes));
    }

    private RunResult replay(Counterexample small, BooleanSupplier isLate) throws IOException, InterruptedException {
        if (small.shrunk().isPresent()) {
            return runs.simulate(
                    StallRemover.withFewStalls(
                            runs.engines.sim(), runs.test.request().withOptions(small.test()), isLate));
        } else if (small.original().store().isEmpty()) {
            return runs.simulate(small.test());
        }
        runs.awaitPages();
        return small.original();
    }
}
