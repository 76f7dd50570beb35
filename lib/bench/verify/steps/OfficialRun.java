package bench.verify.steps;

import module java.base;
import bench.check.Status;
import bench.engine.Engine;
import bench.finding.Code;
import bench.finding.Finding;
import bench.node.NodeFailure;
import bench.report.RunReport;
import bench.report.explain.Explanations;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.Testbed;
import bench.run.result.RunResult;
import bench.verify.FailureMemory;
import bench.verify.TestEvent;
import bench.verify.TestResult;
import bench.verify.TestSpec;
import bench.verify.plan.Outcome;
import bench.verify.plan.Step;
import bench.verify.steps.TestState.After;

/** The steps that make the official run of a test, and that decide what to do if it had to be stopped. */
public record OfficialRun(TestRuns runs, RememberedRuns remembered, FailureSearch search) {

    /** Skips the seeds whose run may lack a real partition: a test with requirements would have to repeat it. */
    public static TestOptions withRealPartition(TestOptions official) {
        boolean needsOne = !official.required().isEmpty() && official.get(TestOption.NODE_COUNT) > 1;
        TestOptions test = official;
        while (needsOne && Testbed.beginsWithEmptyPartition(test)) {
            test = test.withSeed(test.seed() + 1);
        }
        return test;
    }

    After run(Step step, TestState state) throws IOException, InterruptedException {
        if (runs.test.isPartOfSearch(step)) {
            return runInSearch(step, state);
        }
        if (!(runs.official(step, runs.test.seed(), _ -> {}).orElse(null) instanceof TestResult result)) {
            return state.after(Outcome.DIFFERS);
        }
        boolean lacksFault = result.ending() == Status.REFUSED && runs.test.isConfirmedUpstream();
        return lacksFault ? state.after(Outcome.PASSED) : replace(state, result);
    }

    /** The run of a search is remembered if it fails, and may be a remembered one. */
    private After runInSearch(Step step, TestState state) throws IOException, InterruptedException {
        Optional<FailureMemory.Entry> replayed = runs.test.rememberedOfficialRun();
        long seed = replayed.isPresent() ? runs.test.seed() : withRealPartition(runs.test.spec().options()).seed();
        if (replayed.isEmpty() && state.result().isValid()) { // otherwise this run is likely to fail
            search.beginHeadStart();
        }
        Optional<TestResult> admitted =
                runs.official(
                        step,
                        seed,
                        run -> {
                            if (run.ending() != Status.VALID) {
                                search.cancelHeadStart();
                            }
                            remembered.keep(run);
                        });
        if (!(admitted.orElse(null) instanceof TestResult result)) {
            return state.after(Outcome.DIFFERS);
        }
        TestState next =
                state.withOfficialRun(result)
                        .with(
                                state.search()
                                        .withRemembered(
                                                replayed.flatMap(entry -> remembered.afterOfficialRun(entry, result))));
        if (state.result().isValid()) {
            return replace(next, result);
        }
        // A remembered run has exceeded a limit.
        return next.with(result.isValid() ? state.result().withFiguresOf(result) : result)
                .after(runs.outcomeOf(result));
    }

    After restartInRealTime(Step step, TestState state) throws IOException, InterruptedException {
        runs.listener.on(TestEvent.Restart.REAL_TIME);
        NodeFailure failure = state.result().run().flatMap(RunResult::failure).orElseThrow();
        Engine engine =
                step.isUpstream()
                        ? step.engine()
                        : runs.engines.liveBecause(
                                Finding.of(Code.REAL_TIME)
                                        .at(List.of(failure.node()), OptionalLong.empty())
                                        .with("failure", failure.firstClause()));
        return replace(
                state, runs.official(new Step(step.kind(), engine, true), runs.test.seed(), _ -> {}).orElseThrow());
    }

    /** Lets a run take the place of the verdict so far. */
    private After replace(TestState state, TestResult result) {
        return state.withOfficialRun(result).with(result.and(warnings(state.result()))).after(runs.outcomeOf(result));
    }

    /** What remains of an earlier verdict. Nothing does if an engine has refused the test, or has given up. */
    private Explanations warnings(TestResult earlier) {
        if (!earlier.isValid() && runs.test.onlyWarnsOfSearch()) {
            return Explanations.of(List.of(Finding.of(Code.FAILS_IN_SIMULATION)));
        }
        boolean stands = earlier.isValid() || earlier.run().filter(RunResult::isRunaway).isPresent();
        return stands ? earlier.findings().asWarnings() : Explanations.NONE;
    }

    /** Traffic without end fails a graded test. Upstream Maelstrom accepts any amount, so otherwise it is a warning. */
    After checkTraffic(TestState state) throws IOException, InterruptedException {
        TestSpec spec = runs.test.spec();
        RunResult run = state.result().run().orElseThrow();
        if (spec.isGraded()) {
            Optional<TestResult> runaway = run.isRunaway() ? Optional.of(state.result()) : runawayWithoutFaults(run);
            if (runaway.isPresent()) {
                return state.with(runaway.get().withEnding(Status.INVALID)).after(Outcome.FAILED);
            }
        }
        if (spec.level().isPresent() && spec.engine().isEmpty() && run.hasExhaustedMessageLimit()) {
            Finding flood =
                    Finding.of(Code.FLOOD)
                            .with("limit", run.test().limits().maxMsgsPerOp())
                            .with("reached", run.stats().serverMessagesPerOp(Math.max(1, run.operations())));
            runs.notice(flood); // real time would measure only the load
            return state.with(state.result().and(List.of(flood))).after(Outcome.FAILED);
        }
        return state.after(Outcome.STOPPED);
    }

    /** During a fault, leaked timers look like the retries of a correct node. A run without faults tells them apart. */
    private Optional<TestResult> runawayWithoutFaults(RunResult run) throws IOException, InterruptedException {
        TestOptions test = runs.test.spec().options();
        if (run.failure().orElseThrow().kind() != NodeFailure.Kind.OVERLOAD || test.nemesis().isEmpty()) {
            return Optional.empty();
        }
        RunReport report = runs.store(runs.explain(runs.simulate(test.withoutFaults())));
        if (!report.run().isRunaway()) {
            return Optional.empty();
        }
        runs.listener.on(TestEvent.Restart.WITHOUT_FAULTS);
        runs.listener.on(new TestEvent.RunEnded(runs.engines.sim(), report, false));
        return Optional.of(runs.resultOf(report));
    }
}
