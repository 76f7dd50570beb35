package bench.verify;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.engine.Engine.Request;
import bench.engine.Engines;
import bench.history.Journal;
import bench.program.BuildException;
import bench.program.BuildMemo;
import bench.run.TestOptions;
import bench.search.why.RaceDiagnosis;
import bench.verify.plan.Planner;
import bench.verify.plan.SeriesPlanner;
import bench.verify.plan.TestPlan;
import bench.verify.steps.Investigation;
import bench.verify.steps.ParityGate;
import bench.verify.steps.PlanRunner;
import bench.verify.steps.TestRuns;

/**
 * Runs tests, one at a time, and prints nothing. An interrupt of the calling thread cancels a test.
 *
 * @param cores how many runs of a search go on at the same time
 */
public record TestService(Engines engines, int cores) {

    public TestService(Context context) {
        this(context, BuildMemo.NONE, () -> {});
    }

    /** @param beforeRealTime is called before a test falls back to real time, where other work would disturb it */
    public TestService(Context context, BuildMemo builds, Runnable beforeRealTime) {
        this(Engines.of(context, builds, beforeRealTime));
    }

    public TestService(Engines engines) {
        this(engines, engines.context().processors());
    }

    /**
     * Builds the node, and chooses the steps of its test.
     *
     * @throws BuildException if the node does not build
     * @throws UsageException if the engine cannot run this test
     */
    public TestPlan prepare(TestSpec spec) throws IOException {
        return Planner.plan(engines, spec, TestListener.NONE);
    }

    /** Prepares a test whose runs the caller chooses. Its nodes are processes if they differ in this JVM. */
    public TestPlan prepareSeries(TestSpec spec) throws IOException {
        TestPlan plan = prepare(spec);
        try (ParityGate parity = ParityGate.begin(engines.sim(), plan)) {
            return parity.admitsAny(spec.options()) ? plan : prepare(parity.onProcesses(spec));
        }
    }

    /** The plan for one run of a series. A run that fails by a race stays in this JVM, in spite of a difference. */
    public TestPlan planOfRun(TestPlan series, TestOptions run) {
        TestPlan plan = series.withOptions(run);
        Request inJvm = plan.request().withDifference(Optional.empty());
        boolean failsByRace =
                series.spec().difference().isPresent()
                        && RaceDiagnosis.of(engines.sim(), inJvm).isPresent()
                        && engines.sim().player(inJvm).play(run, Journal.NOBODY).asVariant().ending().isFailure();
        return failsByRace ? plan.with(inJvm) : plan;
    }

    /** Runs a whole test. */
    public TestResult run(TestSpec spec, TestListener listener) throws IOException, InterruptedException {
        TestPlan plan = Planner.plan(engines, spec, listener);
        ParityGate parity = ParityGate.begin(engines.sim(), plan);
        PlanRunner.Ending ending;
        try (parity) {
            ending = new PlanRunner(engines, plan, listener, parity, cores).run();
        }
        return switch (ending) {
            case PlanRunner.Finished(TestResult result) -> result;
            case PlanRunner.Differs _ -> {
                listener.on(TestEvent.Restart.PROCESSES);
                yield run(parity.onProcesses(spec), listener);
            }
            case PlanRunner.Disturbed _ -> {
                listener.on(TestEvent.Restart.SERIAL);
                yield new TestService(engines, 1).run(spec, listener);
            }
        };
    }

    /** Runs just this plan, without a parity check. Empty if a run has failed only in parallel with others. */
    public Optional<TestResult> carryOut(TestPlan plan, TestListener listener)
            throws IOException, InterruptedException {
        PlanRunner runner = new PlanRunner(engines, plan, listener, ParityGate.open(engines.sim(), plan), cores);
        return runner.run() instanceof PlanRunner.Finished(TestResult result) ? Optional.of(result) : Optional.empty();
    }

    /** Looks into the one run that the plan's options name. */
    public Investigation investigate(TestPlan plan, TestListener listener) {
        return new Investigation(new TestRuns(engines, plan, listener));
    }

    /** The numbered runs that continue a plan on the simulator. */
    public SeriesPlanner series(TestPlan plan) {
        return new SeriesPlanner(engines.sim(), plan);
    }
}
