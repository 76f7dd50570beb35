package bench.verify;

import module java.base;
import bench.check.Requirement;
import bench.check.Status;
import bench.engine.Engine;
import bench.engine.Engine.Request;
import bench.report.RunReport;
import bench.report.explain.Explanations;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.verify.TestService.SearchRole;
import bench.verify.TestSpec.Policy;

/**
 * The quiet run of a test. A level begins with it, because its failures are the easiest to understand. Any other test
 * with a search or with requirements ends with it. The run is stored only if it fails.
 */
final class QuietCheck {

    /** The run is the same in every test, so its failure need not be remembered. */
    private static final long SEED = 1;

    private final TestRuns runs;
    private final TestSpec spec;
    private final Request request;
    private Optional<RunReport> trial = Optional.empty();

    QuietCheck(TestRuns runs) {
        this.runs = runs;
        this.spec = runs.test.spec();
        TestOptions test = spec.options().withoutFaults().withoutLimits().with(TestOption.QUIET_RUN, true);
        this.request = runs.test.request().withOptions(test.withSeed(SEED)
                .withClients(Math.max(test.settings().concurrency(), test.get(TestOption.NODE_COUNT))));
    }

    /** The failure of a level. A node that breaks the run is left to the official one, which has fallbacks. */
    Optional<TestResult> beforeOtherRuns() throws IOException, InterruptedException {
        if (spec.level().isEmpty() || !applies()) {
            return Optional.empty();
        }
        RunResult run = trial().run();
        if (run.ending() == Status.VALID && trial().findings().problems().isEmpty()) {
            runs.listener.on(new TestEvent.ModelMatched(run.operations()));
        }
        return run.ending() == Status.INVALID ? failure() : Optional.empty();
    }

    /** Adds what the quiet run says against a node that has passed all others. */
    TestResult afterOtherRuns(TestResult others) throws IOException, InterruptedException {
        if (!others.isValid() || !applies() || !spec.options().without().isEmpty() || trial().run().gaveUp()) {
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
        return applies() && trial.map(RunReport::run).filter(run -> run.failure().isEmpty()
                && !run.advice().containsKey(Requirement.LIVENESS.toString())).isEmpty();
    }

    /** Not if the command asks for one particular run. */
    private boolean applies() {
        TestOptions test = spec.options();
        return (runs.test.search() != SearchRole.NONE || !test.required().isEmpty()) && spec.policy() != Policy.DEBUG
                && !test.hasPlan() && !test.stress() && !test.isQuietRun() && test.rate() > 0;
    }

    private Engine engine() {
        return runs.test.engine().hasOwnCheckers() ? runs.engines.quickest(runs.test.request()) : runs.test.engine();
    }

    private RunReport trial() throws IOException, InterruptedException {
        if (trial.isEmpty()) {
            trial = Optional.of(runs.unstored(engine(), request));
        }
        return trial.get();
    }

    /** Makes the run again, and shows it. In real time, it counts only if it fails both times. */
    private Optional<TestResult> failure() throws IOException, InterruptedException {
        return Optional.of(runs.single(engine(), request).withFiguresOf(runs.withoutRun()))
                .filter(result -> !result.isValid());
    }
}
