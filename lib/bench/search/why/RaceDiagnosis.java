package bench.search.why;

import bench.engine.Engine.Request;
import bench.engine.SimEngine;
import bench.engine.sim.NodeRuntime;
import bench.history.Journal;
import bench.report.explain.Hints;
import bench.report.explain.Stories;
import bench.run.result.RunResult;
import bench.scenario.Steps;

/** Finds out whether a failure needs a goroutine that stalls. Its messages alone do not show that. */
public final class RaceDiagnosis {

    private RaceDiagnosis() {
    }

    /**
     * Whether the failing test is valid as soon as no goroutine stalls. A stale read of a store does not count: without
     * stalls, requests reach the store in another order, and it may answer with the newest value by chance.
     */
    public static boolean isRace(SimEngine engine, Request failing) {
        return failing.options().stress() && engine.runtime(failing) instanceof NodeRuntime.PatchedGo
                && engine.player(failing).withoutStalls().play(failing.options(), Journal.NOBODY)
                        .asVariant().reason().isValid()
                && !hasStaleRead(engine, failing);
    }

    private static boolean hasStaleRead(SimEngine engine, Request failing) {
        Steps steps = new Steps();
        RunResult run = engine.player(failing).play(failing.options(), steps);
        return new Stories(failing.options().workload(), run.history(), steps::replay).tell(run.verdicts()).stream()
                .anyMatch(Hints::blamesStaleRead);
    }
}
