package bench.verify.steps;

import module java.base;
import bench.base.io.TemporaryFolder;
import bench.check.Status;
import bench.engine.CostModel;
import bench.engine.Engine;
import bench.engine.sim.Player;
import bench.report.RunReport;
import bench.report.explain.Explanation;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.scenario.Scenario;
import bench.scenario.Steps;
import bench.search.Deadline;
import bench.search.RecordedRun;
import bench.search.exhaustive.Exhaustive;
import bench.search.exhaustive.ExhaustiveResult;
import bench.search.pool.SimulationPool;
import bench.search.shrink.CounterexampleSearch;
import bench.search.shrink.ShrinkResult;
import bench.search.why.NoReturn;
import bench.search.why.RaceDiagnosis.Race;
import bench.verify.SearchResult;
import bench.verify.TestEvent;
import bench.verify.TestResult;
import bench.verify.TestSpec;

/**
 * The tools with which a command such as {@code why} or {@code test --shrink} looks into one simulated run: it can
 * replay the run, shrink it, explain it, and find the step that makes it fail. The command chooses what to call.
 */
public final class Investigation {

    /**
     * The step of a run after which the run is bound to fail.
     *
     * @param answer when that step happens, and how many continuations fail before and after it
     * @param steps  the events of the run, in which that moment can be looked up
     */
    public record DecisiveStep(NoReturn.Answer answer, Steps steps) {}

    private final TestRuns runs;

    public Investigation(TestRuns runs) {
        this.runs = runs;
    }

    private Player player() {
        return runs.player(runs.plan.request().options());
    }

    /** Simulates the run, and records its schedule for shrinking. */
    public RecordedRun recordRun() {
        return RecordedRun.of(runs.plan.request().options(), player());
    }

    /**
     * Returns the smallest scenario that fails like this run, as far as the time limit for shrinking allows. If no
     * scenario is seen to fail, returns the run's own scenario.
     */
    public ShrinkResult shrink(RecordedRun large) {
        Duration time = runs.plan.spec().shrinkTime().orElse(Duration.ofSeconds(TestSpec.DEFAULT_SHRINK_SECONDS));
        CounterexampleSearch search =
                CounterexampleSearch.withDeadline(
                        large, player(), runs.shrinkListener(large.result()), Deadline.in(time));

        Optional<ShrinkResult> shrunk = search.shrink().map(search::withSmallNumbers);
        runs.listener.on(new TestEvent.Idle());
        return shrunk.orElseGet(
                () -> new ShrinkResult(large.scenario(), large.scenario(), /* retries= */ 0, /* runs= */ 0));
    }

    /** Simulates and explains a run in a temporary folder, so that it leaves no files. */
    public RunReport explain(TestOptions options) throws IOException {
        try (TemporaryFolder scratch = TemporaryFolder.create("gossip-glomers")) {
            RunResult run = runs.engines.sim().run(runs.requestWith(options), scratch.path(), Engine.Observer.NONE);
            RunReport report = runs.reporter.explain(run);
            if (report.failsByCost()) {
                report.profile().get(); // compute the lazy profile now, while the journal's file still exists
            }
            return report;
        }
    }

    /** Simulates and explains a run in a new folder of the store. */
    public RunReport replay(TestOptions options) throws IOException, InterruptedException {
        return runs.reporter.explain(runs.simulate(options));
    }

    /** Writes the results and the HTML report of a run from {@link #replay} into its folder. */
    public RunReport store(RunReport replayed) throws IOException {
        return runs.reporter.store(replayed);
    }

    /** Returns the race behind a failure, if the run fails only when its threads stall. */
    public Optional<Race> findRace(RunReport report) {
        return runs.reporter.findRace(report);
    }

    /** Returns the result of the whole command, with this status and with the run that the user was shown, if any. */
    public TestResult finalResult(Status ending, Optional<RunReport> shown) {
        TestResult result = shown.map(runs::resultOf).orElseGet(runs::resultWithoutRun);
        SearchResult noSearch = SearchResult.empty(runs.plan.spec().options().seed());
        return runs.finish(result.withEnding(ending), noSearch);
    }

    /** Tries all runs of the scenario in which at most this many messages are lost or late, within the given time. */
    public ExhaustiveResult searchExhaustively(int messages, Duration time, Consumer<ExhaustiveResult.Level> progress)
            throws InterruptedException {
        try (SimulationPool pool = new SimulationPool(runs.context.processors(), this::player)) {
            Exhaustive search =
                    new Exhaustive(pool, runs.plan.spec().options(), Deadline.in(time)::hasPassed, progress);
            return search.explore(messages);
        }
    }

    /** Returns a run as a scenario, whose title is the run's first error, and which expects the run's verdict. */
    public Scenario toScenario(RunReport report) {
        List<Explanation> errors = report.findings().errors();
        String title = errors.isEmpty() ? "" : String.join("\n", errors.getFirst().text());
        return new Scenario(title, report.run().test(), runs.plan.spec().args(), report.run().reason().toString());
    }

    /**
     * Finds the step after which a scenario is bound to fail. It continues the scenario from each moment in many ways,
     * and counts the continuations that fail like the original run.
     */
    public DecisiveStep findDecisiveStep(TestOptions scenario, RunResult original) throws InterruptedException {
        Steps steps = new Steps();
        player().play(scenario, steps);

        // A run of a script on the helper's scheduler is so short that a second core does not pay off.
        boolean isHelperScript = CostModel.of(runs.engines.sim(), runs.plan.request()) == CostModel.IN_JVM;
        int threads = isHelperScript ? 1 : runs.context.processors();
        // A probe fails only after two simulated minutes, so each continuation of such a failure is a long run.
        boolean areRunsCheap = isHelperScript && !original.hasFailedProbe();
        NoReturn.Effort effort = areRunsCheap ? NoReturn.Effort.IN_JVM : NoReturn.Effort.FOR_PROCESSES;
        try (SimulationPool pool = new SimulationPool(threads, this::player)) {
            NoReturn.Answer answer = new NoReturn(scenario, steps, pool, original::failsLike, effort).find();
            return new DecisiveStep(answer, steps);
        }
    }
}
