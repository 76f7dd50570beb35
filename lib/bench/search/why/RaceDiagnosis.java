package bench.search.why;

import bench.engine.Engine.Request;
import bench.engine.SimEngine;
import bench.engine.sim.NodeRuntime;
import bench.history.Journal;

/** Finds out whether a failure needs a goroutine that stalls. Its messages alone do not show that. */
public final class RaceDiagnosis {

    private RaceDiagnosis() {
    }

    /** Whether the failing test is valid as soon as no goroutine stalls. */
    public static boolean isRace(SimEngine engine, Request failing) {
        return failing.options().stress() && engine.runtime(failing) instanceof NodeRuntime.PatchedGo
                && engine.player(failing).withoutStalls().play(failing.options(), Journal.NOBODY)
                        .asVariant().reason().isValid();
    }
}
