package bench.verify;

import module java.base;
import bench.base.io.TemporaryFolder;
import bench.engine.Engine;
import bench.engine.sim.Player;
import bench.report.RunReport;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.scenario.Scenario;
import bench.scenario.Steps;
import bench.search.Deadline;
import bench.search.RecordedRun;
import bench.search.pool.SimulationPool;
import bench.search.shrink.CounterexampleSearch;
import bench.search.shrink.ShrinkResult;
import bench.search.why.NoReturn;

/** The steps with which a command looks into one failing run on the simulator. */
public record Investigation(TestRuns runs) {

    private static final Duration DEFAULT_SHRINK_TIME = Duration.ofSeconds(30);

    /** The step of a run after which it is bound to fail. */
    public record DecisiveStep(NoReturn.Answer answer, Steps steps) { }

    private Player player() {
        return runs.engines.sim().player(runs.test.request());
    }

    /** Replays the run, and records its schedule. */
    public RecordedRun record() {
        return RecordedRun.of(runs.test.request().options(), player());
    }

    /** The smallest scenario that fails as this run does, and that can be found in the test's time for shrinking. */
    public ShrinkResult shrink(RecordedRun large) {
        ShrinkResult result = CounterexampleSearch.until(large, player(),
                (operations, count) -> runs.listener.on(new TestEvent.Shrinking(operations, count)),
                Deadline.in(runs.test.spec().shrinkTime().orElse(DEFAULT_SHRINK_TIME))).thoroughly();
        runs.listener.on(new TestEvent.Idle());
        return result;
    }

    /** Explains a run, and leaves no files. */
    public RunReport explain(TestOptions test) throws IOException {
        try (TemporaryFolder scratch = TemporaryFolder.create("gossip-glomers")) {
            return runs.explain(runs.engines.sim().run(runs.test.request().withOptions(test), scratch.path(),
                    Engine.Observer.NONE));
        }
    }

    /** A run as a scenario, with its leading finding as title and its verdict as expectation. */
    public Scenario scenario(RunReport report) {
        String title = report.findings().errors().stream().findFirst().map(error -> String.join("\n", error.text()))
                .orElse("");
        return new Scenario(title, report.run().test(), runs.test.spec().args(), report.run().reason().toString());
    }

    /** Continues a scenario from each moment in many ways, and counts those that fail like the original run. */
    public DecisiveStep findDecisiveStep(TestOptions scenario, RunResult original) throws InterruptedException {
        Steps steps = new Steps();
        player().play(scenario, steps);
        // A run in this JVM is so short that a second core does not pay off.
        boolean isInJvm = runs.engines.sim().sharesJvm(runs.test.request());
        try (SimulationPool pool = new SimulationPool(isInJvm ? 1 : runs.context.processors(), this::player)) {
            return new DecisiveStep(new NoReturn(scenario, steps, pool, original::failsLike,
                    isInJvm ? NoReturn.Effort.IN_JVM : NoReturn.Effort.FOR_PROCESSES).find(), steps);
        }
    }
}
