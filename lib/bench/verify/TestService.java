package bench.verify;

import module java.base;
import bench.base.Context;
import bench.engine.Engine.Request;
import bench.engine.Engines;
import bench.history.Journal;
import bench.program.BuildMemo;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.why.RaceDiagnosis;
import bench.verify.TestState.StepResult;
import bench.verify.plan.Planner;
import bench.verify.plan.SeriesPlanner;
import bench.verify.plan.TestPlan;
import bench.verify.steps.Investigation;
import bench.verify.steps.ParityGate;
import bench.verify.steps.PlanRunner;
import bench.verify.steps.TestRuns;

/**
 * The entry point for testing a program: builds it, runs the steps of its test, and returns the result. It runs one
 * test at a time, and prints nothing. An interrupt of the calling thread cancels the test.
 *
 * <p>Most Java nodes run in-process, which is much faster than as processes. A <i>parity check</i> compares the two
 * ways of running the program. If they differ, the test uses separate processes.
 *
 * @param cores how many runs of a search may be in progress at the same time
 */
public record TestService(Engines engines, int cores) {

    public TestService(Context context) {
        this(context, BuildMemo.NONE, () -> {});
    }

    /**
     * Creates a service for one of several tests that share the machine.
     *
     * @param builds         remembers the programs that earlier tests have built
     * @param beforeRealTime is called before a test falls back to real time, where other work would disturb it
     */
    public TestService(Context context, BuildMemo builds, Runnable beforeRealTime) {
        this(Engines.of(context, builds, beforeRealTime));
    }

    public TestService(Engines engines) {
        this(engines, engines.context().processors());
    }

    /** Runs a whole test, and returns its result. */
    public TestResult run(TestSpec spec, TestListener listener) throws IOException, InterruptedException {
        return runToEnd(spec, listener).result();
    }

    /**
     * Runs a whole test, and returns its last state. Restarts the test with separate processes if the program behaves
     * differently in-process, and with one run at a time if a run fails only in parallel with others.
     */
    public TestState runToEnd(TestSpec spec, TestListener listener) throws IOException, InterruptedException {
        TestPlan plan = Planner.plan(engines, spec, listener);
        ParityGate parity = ParityGate.begin(engines.sim(), plan);
        StepResult ending;
        try (parity) {
            ending = new PlanRunner(engines, plan, listener, parity, cores).run();
        }

        return switch (ending.outcome()) {
            case DIFFERS -> {
                listener.on(TestEvent.Restart.PROCESSES);
                yield runToEnd(parity.specForProcesses(spec), listener);
            }
            case DISTURBED -> {
                listener.on(TestEvent.Restart.SERIAL);
                TestService onOneCore = new TestService(engines, 1);
                yield onOneCore.runToEnd(spec, listener);
            }
            default -> ending.state();
        };
    }

    /**
     * Builds the program and chooses the steps of its test, but does not run them.
     *
     * @throws BuildException if the program does not build
     * @throws UsageException if the engine cannot run this test
     */
    public TestPlan prepare(TestSpec spec) throws IOException {
        return Planner.plan(engines, spec, TestListener.NONE);
    }

    /**
     * Prepares a test whose runs the caller chooses, as for {@code --seeds} or a soak. Makes the parity check at once,
     * and returns a plan for separate processes if the check finds a difference.
     */
    public TestPlan prepareSeries(TestSpec spec) throws IOException {
        TestPlan plan = prepare(spec);
        try (ParityGate parity = ParityGate.begin(engines.sim(), plan)) {
            if (parity.admitsVerdictsOn(spec.options())) {
                return plan;
            }
            return prepare(parity.specForProcesses(spec));
        }
    }

    /**
     * Returns the plan for one run of a series. If the series uses processes because of its parity check, but this run
     * fails in-process by a race between threads, the run stays in-process: processes would not show that race.
     */
    public TestPlan planOfRun(TestPlan series, TestOptions run) {
        TestPlan plan = series.withOptions(run);
        if (series.spec().difference().isEmpty()) {
            return plan;
        }
        Request inProcess = plan.request().withDifference(Optional.empty());
        return failsByRace(inProcess, run) ? plan.with(inProcess) : plan;
    }

    /** Whether a run is valid as long as no thread stalls, and fails with its stalls. Simulates up to two runs. */
    private boolean failsByRace(Request request, TestOptions run) {
        boolean isValidWithoutStalls = RaceDiagnosis.diagnose(engines.sim(), request).isPresent();
        if (!isValidWithoutStalls) {
            return false;
        }
        RunResult withStalls = engines.sim().player(request).play(run, Journal.NOBODY);
        return withStalls.asVariant().ending().isFailure();
    }

    /**
     * Runs the steps of a plan once, without a parity check. Returns empty if there is no verdict, because a run has
     * failed only in parallel with others.
     */
    public Optional<TestState> runPlan(TestPlan plan, TestListener listener) throws IOException, InterruptedException {
        ParityGate noCheck = ParityGate.withoutCheck(engines.sim(), plan);
        StepResult ending = new PlanRunner(engines, plan, listener, noCheck, cores).run();
        return ending.outcome().needsRestart() ? Optional.empty() : Optional.of(ending.state());
    }

    /** Returns the tools to replay, shrink and explain the single run that the plan's options describe. */
    public Investigation investigate(TestPlan plan, TestListener listener) {
        ParityGate noCheck = ParityGate.withoutCheck(engines.sim(), plan);
        return new Investigation(new TestRuns(engines, plan, listener, noCheck, cores));
    }

    /** Returns the planner for long series of simulated runs of this test, as for {@code --seeds} or a soak. */
    public SeriesPlanner series(TestPlan plan) {
        return new SeriesPlanner(engines.sim(), plan);
    }
}
