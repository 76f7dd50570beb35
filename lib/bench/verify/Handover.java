package bench.verify;

import module java.base;
import bench.check.Status;
import bench.engine.Engine;
import bench.engine.Engines;
import bench.finding.Code;
import bench.finding.Finding;
import bench.node.NodeFailure;
import bench.report.RunReport;
import bench.report.explain.Explanations;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.verify.TestService.SearchRole;

/** Hands a test over to upstream Maelstrom after a search, or to real time if the simulator fails. */
record Handover(TestRuns runs, long seed) {

    /** The result that counts. */
    TestResult settle(TestResult result) throws IOException, InterruptedException {
        TestSpec spec = runs.test.spec();
        Engines engines = runs.engines;
        if (runs.test.search() == SearchRole.ADVISES) {
            return runs.official(engines.jepsen(), seed).and(result.isValid() ? result.findings().asWarnings()
                    : Explanations.of(List.of(Finding.of(Code.FAILS_IN_SIMULATION))));
        }
        if (runs.test.search() == SearchRole.DECIDES && runs.test.engine().hasOwnCheckers() && result.isValid()) {
            TestResult upstream = runs.official(engines.jepsen(), seed); // it refuses faults that it does not have
            return upstream.ending() == Status.REFUSED ? result : upstream.and(result.findings().asWarnings());
        }
        if (result.ending() == Status.REFUSED && spec.level().isPresent() && spec.engine().isEmpty()) {
            return runs.official(engines.quickest(runs.test.request()), seed);
        }
        Optional<RunResult> stopped = result.run().filter(run -> run.gaveUp() || run.isRunaway());
        return stopped.isPresent() ? afterStop(result, stopped.get()) : result;
    }

    /** Traffic without end fails a graded test. Upstream Maelstrom accepts any amount, so otherwise it is a warning. */
    private TestResult afterStop(TestResult result, RunResult run) throws IOException, InterruptedException {
        TestSpec spec = runs.test.spec();
        NodeFailure failure = run.failure().orElseThrow();
        if (spec.isGraded()) {
            Optional<TestResult> runaway = run.isRunaway() ? Optional.of(result) : runawayWithoutFaults(failure);
            if (runaway.isPresent()) {
                return runaway.get().withEnding(Status.INVALID);
            }
        }
        if (spec.engine().isPresent()) {
            return result;
        }
        if (spec.level().isPresent() && run.hasExhaustedMessageLimit()) { // real time would measure only the load
            Finding flood = Finding.of(Code.FLOOD).with("limit", run.test().limits().maxMsgsPerOp())
                    .with("reached", run.stats().serverMessagesPerOp(Math.max(1, run.operations())));
            runs.notice(flood);
            return result.and(List.of(flood));
        }
        runs.listener.on(TestEvent.Restart.REAL_TIME);
        Engine engine = !runs.test.engine().isRepeatable() ? runs.test.engine()
                : runs.engines.liveBecause(Finding.of(Code.REAL_TIME).at(List.of(failure.node()), OptionalLong.empty())
                        .with("failure", failure.firstClause()));
        return runs.official(engine, seed).and(run.isRunaway() ? result.findings().asWarnings() : Explanations.NONE);
    }

    /** During a fault, leaked timers look like the retries of a correct node. A run without faults tells them apart. */
    private Optional<TestResult> runawayWithoutFaults(NodeFailure failure) throws IOException, InterruptedException {
        TestOptions test = runs.test.spec().options().withSeed(seed);
        if (failure.kind() != NodeFailure.Kind.OVERLOAD || test.nemesis().isEmpty()) {
            return Optional.empty();
        }
        RunReport report = runs.store(runs.explain(runs.simulate(test.withoutFaults())));
        if (!report.run().isRunaway()) {
            return Optional.empty();
        }
        runs.listener.on(TestEvent.Restart.WITHOUT_FAULTS);
        runs.listener.on(new TestEvent.RunEnded(report));
        return Optional.of(runs.resultOf(report));
    }
}
