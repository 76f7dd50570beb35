package bench.verify.steps;

import module java.base;
import bench.base.io.TemporaryFolder;
import bench.check.Status;
import bench.engine.CostModel;
import bench.engine.Engine;
import bench.engine.sim.Player;
import bench.report.RunReport;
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

/** The steps with which a command looks into one failing run on the simulator. */
public final class Investigation {

    /** The step of a run after which it is bound to fail. */
    public record DecisiveStep(NoReturn.Answer answer, Steps steps) {}

    private final TestRuns runs;

    public Investigation(TestRuns runs) {
        this.runs = runs;
    }

    private Player player() {
        return runs.player(runs.test.request().options());
    }

    /** Replays the run, and records its schedule. */
    public RecordedRun record() {
        return RecordedRun.of(runs.test.request().options(), player());
    }

    /**
     * The smallest scenario that fails as this run does, and that can be found in the test's time for shrinking.
     *
     * @param isStored whether its run will be stored. A seed promises that history, so its keys and values stay
     */
    public ShrinkResult shrink(RecordedRun large, boolean isStored) {
        Duration time = runs.test.spec().shrinkTime().orElse(Duration.ofSeconds(TestSpec.DEFAULT_SHRINK_SECONDS));
        CounterexampleSearch search =
                CounterexampleSearch.until(large, player(), runs.shrinkListener(large.result()), Deadline.in(time));
        Optional<ShrinkResult> result = isStored ? search.shrink() : search.shrink().map(search::withSmallNumbers);
        runs.listener.on(new TestEvent.Idle());
        return result.orElseGet(() -> new ShrinkResult(large.scenario(), large.scenario(), 0, 0));
    }

    /** Explains a run, and leaves no files. */
    public RunReport explain(TestOptions test) throws IOException {
        try (TemporaryFolder scratch = TemporaryFolder.create("gossip-glomers")) {
            RunReport report =
                    runs.explain(
                            runs.engines
                                    .sim()
                                    .run(runs.test.request().withOptions(test), scratch.path(), Engine.Observer.NONE));
            if (report.failsByCost()) {
                report.profile().get(); // while a long journal still has its file
            }
            return report;
        }
    }

    /** Makes and explains a run, in a folder of the store. */
    public RunReport replay(TestOptions test) throws IOException, InterruptedException {
        return runs.explain(runs.simulate(test));
    }

    public RunReport store(RunReport replayed) throws IOException {
        return runs.store(replayed);
    }

    public Optional<Race> race(RunReport report) {
        return runs.race(report);
    }

    public TestResult result(Status ending, Optional<RunReport> shown) {
        return runs.finish(
                shown.map(runs::resultOf).orElseGet(runs::withoutRun).withEnding(ending),
                SearchResult.empty(runs.test.spec().options().seed()));
    }

    /** Tries the runs of the scenario in which at most this many messages are lost or late. */
    public ExhaustiveResult exhaust(int messages, Duration time, Consumer<ExhaustiveResult.Level> progress)
            throws InterruptedException {
        try (SimulationPool pool = new SimulationPool(runs.context.processors(), this::player)) {
            return new Exhaustive(pool, runs.test.spec().options(), Deadline.in(time)::isOver, progress)
                    .explore(messages);
        }
    }

    /** A run as a scenario, with its leading finding as title and its verdict as expectation. */
    public Scenario scenario(RunReport report) {
        String title =
                report.findings().errors().stream()
                        .findFirst()
                        .map(error -> String.join("\n", error.text()))
                        .orElse("");
        return new Scenario(title, report.run().test(), runs.test.spec().args(), report.run().reason().toString());
    }

    /** Continues a scenario from each moment in many ways, and counts those that fail like the original run. */
    public DecisiveStep findDecisiveStep(TestOptions scenario, RunResult original) throws InterruptedException {
        Steps steps = new Steps();
        player().play(scenario, steps);
        // A run on the helper's scheduler is so short that a second core does not pay off.
        boolean isInJvm = CostModel.of(runs.engines.sim(), runs.test.request()) == CostModel.IN_JVM;
        try (SimulationPool pool = new SimulationPool(isInJvm ? 1 : runs.context.processors(), this::player)) {
            return new DecisiveStep(
                    new NoReturn(
                                    scenario,
                                    steps,
                                    pool,
                                    original::failsLike,
                                    isInJvm ? NoReturn.Effort.IN_JVM : NoReturn.Effort.FOR_PROCESSES)
                            .find(),
                    steps);
        }
    }
}
