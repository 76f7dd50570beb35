package bench.verify.steps;

import module java.base;
import bench.check.Status;
import bench.engine.Engine.Request;
import bench.report.RunReport;
import bench.report.explain.Explanations;
import bench.run.result.RunResult;
import bench.verify.TestEvent;
import bench.verify.TestResult;
import bench.verify.plan.Outcome;
import bench.verify.plan.Step;
import bench.verify.steps.TestState.After;

/** The steps that make and judge the quiet run of a test. It is stored only if it fails. */
record QuietCheck(TestRuns runs) {

    /** A crash or a warning counts only after the other runs, which have fallbacks and may say the same. */
    After beforeOtherRuns(Step step, TestState state) throws IOException, InterruptedException {
        RunReport trial = runs.unstored(step.engine(), request());
        RunResult run = trial.run();
        if (run.ending() == Status.VALID && trial.findings().problems().isEmpty()) {
            runs.listener.on(new TestEvent.ModelMatched(run.operations()));
        }
        TestState tried = state.withQuietRun(trial);
        boolean fails = run.ending() == Status.INVALID || run.isRunaway() || step.decides() && failsByLoop(run);
        Optional<After> failure = fails ? failure(step, tried) : Optional.empty();
        return failure.orElse(tried.after(Outcome.PASSED));
    }

    /** Each run of a search would pay for the loop again. Somebody who names a run by its seed still gets that run. */
    private boolean failsByLoop(RunResult run) {
        return run.hasLooped() && runs.test.has(Step.Kind.SEARCH) && !runs.parity.confirm(run).gaveUp();
    }

    /** Adds what the quiet run says against a node that has given no wrong answer in the others. */
    After afterOtherRuns(Step step, TestState state) throws IOException, InterruptedException {
        RunReport trial =
                state.quietRun().isPresent() ? state.quietRun().get() : runs.unstored(step.engine(), request());
        TestState tried = state.withQuietRun(trial);
        if (trial.run().gaveUp()) {
            return tried.after(Outcome.PASSED);
        }
        boolean fails = trial.run().ending().isFailure() && !runs.test.spec().options().required().isEmpty();
        Optional<After> failure = fails ? failure(step, tried) : Optional.empty();
        return failure.orElseGet(() -> tried.with(withWarnings(state.result(), trial)).after(Outcome.PASSED));
    }

    private TestResult withWarnings(TestResult others, RunReport trial) {
        Set<String> known =
                others.findings().problems().stream().map(each -> each.finding().code()).collect(Collectors.toSet());
        Explanations warnings =
                new Explanations(
                        trial.findings().asWarnings().ranked().stream()
                                .filter(each -> !known.contains(each.finding().code()))
                                .map(each -> each.withOperations(List.of()).withMessages(List.of()))
                                .toList());
        if (!warnings.ranked().isEmpty()) {
            runs.listener.on(new TestEvent.Warned(warnings));
        }
        return others.and(warnings);
    }

    private Request request() {
        return runs.test.request().withOptions(runs.test.quietRun());
    }

    /** Makes the run again, and shows it. In real time, it counts only if it fails both times. */
    private Optional<After> failure(Step step, TestState state) throws IOException, InterruptedException {
        if (!(runs.single(step.engine(), request(), _ -> {}).orElse(null) instanceof TestResult shown)) {
            return Optional.of(state.after(Outcome.DIFFERS));
        }
        TestResult result = shown.withFiguresOf(runs.withoutRun());
        return result.isValid() ? Optional.empty() : Optional.of(state.with(result).after(runs.outcomeOf(result)));
    }
}
