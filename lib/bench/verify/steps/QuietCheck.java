package bench.verify.steps;

import module java.base;
import bench.check.Requirement;
import bench.check.Status;
import bench.engine.CostModel;
import bench.engine.Engine.Request;
import bench.report.RunReport;
import bench.run.result.RunResult;
import bench.verify.TestEvent;
import bench.verify.TestResult;
import bench.verify.TestState;
import bench.verify.TestState.StepResult;
import bench.verify.plan.Outcome;
import bench.verify.plan.Step;

/**
 * The steps that make and judge the quiet run of a test. That run sends one request at a time without faults, and
 * compares each reply with the workload's model, so its failures are the easiest to understand. It is stored and shown
 * only if it fails. If the nodes do too much work meanwhile, it is cut short, and the test goes on.
 */
record QuietCheck(TestRuns runs) {

    /**
     * Makes the quiet run at the beginning of a level. Only a wrong reply or endless work fails the test here. A crash
     * or a warning waits until after the other runs, which can fall back to another engine, and may report the same.
     */
    StepResult runBeforeOtherRuns(Step step, TestState state) throws IOException, InterruptedException {
        RunReport report = runs.makeQuietRun(step.engine(), request(step));
        RunResult run = report.run();
        if (TestState.matchesModel(report)) {
            runs.listener.on(new TestEvent.ModelMatched(run));
        }

        TestState next = state.withQuietRun(report);
        boolean failsNow = run.ending() == Status.INVALID && !isLeftToOfficialRun(run);
        if (failsNow || run.isRunaway() || failsByLoop(run)) {
            return repeatAndShow(step, next);
        }
        return next.endStep(Outcome.PASSED);
    }

    /**
     * Whether a wrong reply waits until after the other runs. Levels 1 and 2 do not require safety, because their own
     * checker finds any wrong reply, and names it better, such as {@code duplicate-id}.
     */
    private static boolean isLeftToOfficialRun(RunResult run) {
        boolean hasWrongReply = run.reason().anomalies().equals(List.of("wrong-reply"));
        return hasWrongReply && !run.test().required().contains(Requirement.SAFETY);
    }

    /**
     * Whether an endless loop in the early quiet run fails the test at once. It does if a search would follow, because
     * each run of the search would wait for that loop again. Without a search the test goes on, so that a user who
     * names a run by its seed gets to see that run.
     */
    private boolean failsByLoop(RunResult run) {
        if (!run.hasEndlessLoop() || !runs.plan.hasStep(Step.Kind.SEARCH)) {
            return false;
        }
        boolean mayBeLimitOfSimulator = runs.parity.adjustVerdict(run).simulatorGaveUp();
        return !mayBeLimitOfSimulator;
    }

    /**
     * Judges the quiet run of a node that has given no wrong answer in the other runs. If it does not fail the test,
     * its problems become warnings. So does endless traffic in a test without {@code --require}.
     */
    StepResult checkAfterOtherRuns(Step step, TestState state) throws IOException, InterruptedException {
        Optional<RunReport> early = state.quietRun();
        RunReport report = early.isPresent() ? early.get() : runs.makeQuietRun(step.engine(), request(step));
        TestState next = state.withQuietRun(report);
        if (report.run().simulatorGaveUp()) {
            return next.endStep(Outcome.PASSED);
        }

        boolean hasToleratedTraffic = report.run().isRunaway() && runs.plan.spec().options().required().isEmpty();
        if (report.run().ending().isFailure() && !hasToleratedTraffic) {
            return repeatAndShow(step, next);
        }
        return next.endStep(Outcome.PASSED);
    }

    /**
     * Repeats a failing quiet run, this time storing and showing it. The step passes if the repetition is valid. That
     * can happen in real time, where a failure counts only if it occurs both times.
     */
    private StepResult repeatAndShow(Step step, TestState state) throws IOException, InterruptedException {
        Optional<TestResult> admitted = runs.runAndShow(step.engine(), request(step), _ -> {});
        if (admitted.isEmpty()) {
            return state.endStep(Outcome.DIFFERS);
        }

        // The metrics of a result are those of the official run, so this result gets none.
        TestResult result = admitted.get().withMetricsOf(runs.resultWithoutRun());
        return result.isValid() ? state.endStep(Outcome.PASSED) : state.with(result).endStep(runs.outcomeOf(result));
    }

    /** Returns the request for the quiet run. On the simulator, it may cost as much as the short runs of a search. */
    private Request request(Step step) {
        Request request = runs.requestWith(runs.plan.spec().options().quietRun());
        if (!step.engine().isRepeatable()) {
            return request;
        }
        CostModel costs = runs.costs();
        return request.limitedTo(costs.limitOf(costs.searchBudgetMillis()));
    }
}
