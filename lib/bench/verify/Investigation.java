package bench.verify;

import module java.base;
import bench.base.Context;
import bench.engine.Engine;
import bench.engine.Engine.Request;
import bench.engine.RunFlag;
import bench.engine.SimEngine;
import bench.engine.sim.NodeRuntime;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.report.StoredRun;
import bench.run.TestOptions;
import bench.run.result.Reason;
import bench.run.storage.Store;
import bench.scenario.Scenario;
import bench.scenario.Steps;
import bench.search.RecordedRun;
import bench.search.pool.SimulationPool;
import bench.search.why.NoReturn;

/** Looks into one failing run on the simulator, and stores its scenario. */
public final class Investigation {

    private static final String SHRUNK = "shrunk.scenario";
    private static final String FAILING = "failing.scenario";

    private final FailureDisplay display;
    private final Context context;
    private final SimEngine engine;
    private final Request request;
    private final TestListener listener;
    private final Player player;
    private final Duration shrinkTime;

    Investigation(FailureDisplay display, Duration shrinkTime) {
        this.display = display;
        this.context = display.engines().context();
        this.engine = display.engines().sim();
        this.request = display.request();
        this.listener = display.listener();
        this.player = engine.player(request);
        this.shrinkTime = shrinkTime;
    }

    /** Replays the run for its verdict alone. */
    public Reason verdict() {
        return player.play(request.options(), Journal.NOBODY).reason();
    }

    /** Shrinks a stored run, and adds the smaller scenario to its folder. */
    public void shrink(Path folder) throws IOException {
        RecordedRun run = RecordedRun.of(request.options(), player);
        Reason cause = run.result().cause();
        if (cause.isValid()) {
            listener.on(new TestEvent.NotRepeated("invalid", cause.toString()));
            return;
        }
        TestOptions small = display.smallest(run, shrinkTime);
        Engine.Result replayed = engine.silently(request.withOptions(small).with(Set.of(RunFlag.UNSTORED)));
        Scenario scenario = display.showScenario(replayed, cause);
        listener.on(new TestEvent.SourceLocated(replayed.findings()));
        display.checkForRace(run, small);
        keep(scenario, folder.resolve(SHRUNK));
    }

    /** Shows the scenario of a stored run, and adds it to its folder. */
    public void show(Path folder) throws IOException {
        Engine.Result replayed = engine.silently(request.with(Set.of(RunFlag.UNSTORED)));
        keep(display.showScenario(replayed, verdict()), folder.resolve(FAILING));
    }

    /** Stores a run that has failed for this reason, and shows its scenario. */
    public void store(Reason reason) throws IOException {
        Engine.Result replayed = engine.silently(request);
        Path folder = replayed.store().orElseThrow();
        keep(display.showScenario(replayed, reason), folder.resolve(FAILING));
        listener.on(new TestEvent.ReportWritten(folder.resolve("report.html")));
    }

    /** Finds the step at which the run went wrong, and stores the run as small as it can be. */
    Engine.Result explain() throws IOException, InterruptedException {
        RecordedRun run = RecordedRun.of(request.options(), player);
        Reason cause = run.result().cause();
        listener.on(new TestEvent.Replayed(request.options(), cause));
        if (cause.isValid() || cause.isOnlyLimits()) {
            return new Engine.Result(cause.ending());
        }
        boolean isScenario = request.options().hasPlan();
        TestOptions options = isScenario ? run.scenario() : display.smallest(run, shrinkTime);
        Engine.Result replayed = engine.silently(request.withOptions(options));
        Scenario scenario = isScenario ? new Scenario("", options, display.spec().args(), "")
                : display.showScenario(replayed, cause);
        Steps steps = new Steps();
        player.play(options, steps);
        NoReturn.Answer answer;
        // A run in this JVM is so short that a second core does not pay off.
        boolean isInJvm = engine.runtime(request) instanceof NodeRuntime.SharedJvm;
        try (SimulationPool pool = new SimulationPool(isInJvm ? 1 : context.processors(),
                () -> engine.player(request))) {
            answer = new NoReturn(options, steps, pool, run.result()::failsLike,
                    isInJvm ? NoReturn.Effort.IN_JVM : NoReturn.Effort.FOR_PROCESSES).find();
        }
        listener.on(new TestEvent.DecisiveStepFound(answer, steps));
        listener.on(new TestEvent.SourceLocated(replayed.findings()));
        Path folder = replayed.store().orElseThrow();
        WhyText.write(folder, answer, steps);
        keep(scenario, folder.resolve(SHRUNK));
        listener.on(new TestEvent.ReportWritten(new StoredRun(folder).report(context.installation())));
        return new Engine.Result(cause.ending(), replayed.run(), replayed.store(), replayed.findings());
    }

    private void keep(Scenario scenario, Path file) throws IOException {
        Files.writeString(file, scenario.write());
        Store.stamp(file.getParent());
        listener.on(new TestEvent.ScenarioStored(file));
    }
}
