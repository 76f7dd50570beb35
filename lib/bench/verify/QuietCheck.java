package bench.verify;

import module java.base;
import bench.check.Requirement;
import bench.check.Status;
import bench.engine.Engine;
import bench.engine.Engine.Request;
import bench.report.RunReport;
import bench.report.explain.Explanations;
import bench.run.result.RunResult;

/** The quiet run of a test. It is stored only if it fails. */
final class QuietCheck {

    private final TestRuns runs;
    private final TestSpec spec;
    private Optional<RunReport> trial = Optional.empty();

    QuietCheck(TestRuns runs) {
        this.runs = runs;
        this.spec = runs.test.spec();
    }

    /** The failure of a level. A node that crashes is left to the official one, which has fallbacks. */
    Optional<TestResult> beforeOtherRuns() throws IOException, InterruptedException {
        RunResult run = trial().run();
        if (run.ending() == Status.VALID && trial().findings().problems().isEmpty()) {
            runs.listener.on(new TestEvent.ModelMatched(run.operations()));
        }
        return run.ending() == Status.INVALID || run.isRunaway() ? failure() : Optional.empty();
    }

    /** Adds what the quiet run says against a node that has passed all others. */
    TestResult afterOtherRuns(TestResult others) throws IOException, InterruptedException {
        if (!spec.options().without().isEmpty() || trial().run().gaveUp()) {
            return others;
        } else if (trial().run().ending().isFailure() && !spec.options().required().isEmpty()) {
            Optional<TestResult> failure = failure();
            if (failure.isPresent()) {
                return failure.get();
            }
        }
        Set<String> known = others.findings().problems().stream().map(each -> each.finding().code())
                .collect(Collectors.toSet());
        Explanations warnings = new Explanations(trial().findings().asWarnings().ranked().stream()
                .filter(each -> !known.contains(each.finding().code()))
                .map(each -> each.withOperations(List.of()).withMessages(List.of())).toList());
        if (!warnings.ranked().isEmpty()) {
            runs.listener.on(new TestEvent.Warned(warnings));
        }
        return others.and(warnings);
    }

    /** Whether the test should have had a quiet run, and none has come to its end. */
    boolean isIncomplete() {
        return runs.test.has(Step.Kind.QUIET_RUN) && trial.map(RunReport::run).filter(run -> run.failure().isEmpty()
                && !run.advice().containsKey(Requirement.LIVENESS.toString())).isEmpty();
    }

    boolean isDue() {
        return trial.isEmpty();
    }

    private Engine engine() {
        return runs.test.step(Step.Kind.QUIET_RUN).orElseThrow().engine();
    }

    private Request request() {
        return runs.test.request().withOptions(runs.test.quietRun());
    }

    private RunReport trial() throws IOException, InterruptedException {
        if (trial.isEmpty()) {
            trial = Optional.of(runs.unstored(engine(), request()));
        }
        return trial.get();
    }

    /** Makes the run again, and shows it. In real time, it counts only if it fails both times. */
    private Optional<TestResult> failure() throws IOException, InterruptedException {
        return Optional.of(runs.single(engine(), request()).withFiguresOf(runs.withoutRun()))
                .filter(result -> !result.isValid());
    }
}
