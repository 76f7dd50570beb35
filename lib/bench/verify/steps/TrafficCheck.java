package bench.verify.steps;

import module java.base;
import bench.check.Status;
import bench.finding.Code;
import bench.finding.Finding;
import bench.node.NodeFailure;
import bench.report.RunReport;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.verify.ShownRun;
import bench.verify.TestResult;
import bench.verify.TestSpec;
import bench.verify.TestState;
import bench.verify.TestState.StepResult;
import bench.verify.plan.Outcome;

/**
 * The step that follows a run which had to be stopped. If the nodes' traffic is to blame, this step fails the test.
 * Otherwise the test may go on in real time.
 *
 * <p>A <i>runaway</i> is a run whose work never ends or keeps growing, such as a message storm or a leak of timers.
 * Upstream Maelstrom accepts any amount of traffic, so a runaway fails only a graded test, and is a warning otherwise.
 */
record TrafficCheck(TestRuns runs) {

    /** Ends with {@code FAILED} if the traffic fails the test, and otherwise with {@code STOPPED}. */
    StepResult run(TestState state) throws IOException, InterruptedException {
        TestSpec spec = runs.plan.spec();
        RunResult stopped = state.result().run().orElseThrow();

        if (spec.isGraded()) {
            Optional<TestResult> runaway =
                    stopped.isRunaway() ? Optional.of(state.result()) : findRunawayWithoutFaults(stopped);
            if (runaway.isPresent()) {
                return state.with(runaway.get().withEnding(Status.INVALID)).endStep(Outcome.FAILED);
            }
        }

        // If the nodes can no longer meet a level's limit on messages, a run in real time would only measure the load.
        boolean isLevelOnDefaultEngine = spec.level().isPresent() && spec.engine().isEmpty();
        if (isLevelOnDefaultEngine && stopped.hasExhaustedMessageLimit()) {
            TestResult flooded = state.result().withFindings(List.of(describeFlood(stopped)));
            return state.with(flooded.withEnding(Status.INVALID)).endStep(Outcome.FAILED);
        }
        return state.endStep(Outcome.STOPPED);
    }

    /**
     * If a run with faults has overloaded the simulator, repeats it without faults, and returns that result if it is a
     * runaway. During a fault, leaked timers look just like the retries of a correct node.
     */
    private Optional<TestResult> findRunawayWithoutFaults(RunResult stopped) throws IOException, InterruptedException {
        TestOptions options = runs.plan.spec().options();
        boolean wasOverloaded = stopped.failure().orElseThrow().kind() == NodeFailure.Kind.OVERLOAD;
        if (!wasOverloaded || options.nemesis().isEmpty()) {
            return Optional.empty();
        }

        RunResult faultless = runs.simulate(options.withoutFaults());
        RunReport report = runs.explainer.explain(faultless).storeResults();
        runs.writeHtmlReport(report);
        if (!faultless.isRunaway()) {
            return Optional.empty();
        }
        return Optional.of(runs.resultOf(report, ShownRun.Part.OFFICIAL_RUN_WITHOUT_FAULTS));
    }

    private static Finding describeFlood(RunResult run) {
        return Finding.of(Code.FLOOD)
                .with("limit", run.test().limits().maxMsgsPerOp())
                .with("reached", run.stats().serverMessagesPerOp(Math.max(1, run.operations())));
    }
}
