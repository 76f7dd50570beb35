package bench.search.why;

import bench.engine.Engine.Request;
import bench.engine.Engines.SimEngine;
import bench.history.Journal;

/** Finds out whether a failure needs a goroutine that stalls. Its messages alone do not show that. */
public final class RaceDiagnosis {

    private RaceDiagnosis() {
    }

    /** Prints a hint if it does. */
    public static void tell(SimEngine engine, Request failing) {
        if (failing.options().stress() && engine.canStall(failing) && engine.player(failing).withoutStalls()
                .play(failing.options(), Journal.NOBODY).without("stats").reason().isValid()) {
            System.out.println("""
                    A race?     This run fails only because a goroutine stalls, as it may on a real machine. Look for
                                data without a lock, or that one critical section reads and the next relies on.""");
        }
    }
}
