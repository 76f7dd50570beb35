package bench.search.why;

import module java.base;
import bench.engine.Engine.Request;
import bench.engine.SimEngine;
import bench.engine.sim.NodeRuntime;
import bench.history.Journal;
import bench.node.threads.stall.ExactStall;

/** Finds out whether a failure needs a thread or a goroutine that stalls. Its messages alone do not show that. */
public final class RaceDiagnosis {

    /**
     * @param tasks what has to stall: goroutines or threads
     * @param lines where; empty if that is not known
     */
    public record Race(String tasks, List<String> lines) {}

    private RaceDiagnosis() {}

    /** Present if the failing test is valid as soon as nothing stalls. Go's data races have their own report. */
    public static Optional<Race> of(SimEngine engine, Request failing) {
        if (!failing.options().stress()) {
            return Optional.empty();
        }
        NodeRuntime runtime = engine.runtime(failing);
        List<String> lines = failing.options().stallAt().stream().map(ExactStall::lineOf).distinct().toList();
        boolean isGo = runtime instanceof NodeRuntime.PatchedGo;
        boolean isRace =
                (isGo ? lines.isEmpty() : runtime instanceof NodeRuntime.ThreadedJvm)
                        && engine.player(failing)
                                .withoutStalls()
                                .play(failing.options(), Journal.NOBODY)
                                .asVariant()
                                .reason()
                                .isValid();
        return isRace ? Optional.of(new Race(isGo ? "goroutines" : "threads", lines)) : Optional.empty();
    }
}
