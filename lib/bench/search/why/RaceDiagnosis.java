package bench.search.why;

import module java.base;
import bench.engine.Engine.Request;
import bench.engine.SimEngine;
import bench.engine.sim.NodeRuntime;
import bench.history.Journal;
import bench.node.threads.stall.ExactStall;
import bench.run.TestOptions;
import bench.run.result.RunResult;

/**
 * Finds out whether a failure is a race between the threads or goroutines of a node, which its messages do not show.
 *
 * <p>Under {@code --stress}, the simulator <i>stalls</i> threads: it pauses one for a moment, so that others overtake
 * it. If a failing test passes without these stalls, its failure is a race.
 */
public final class RaceDiagnosis {

    /**
     * A failure that needs stalls.
     *
     * @param tasks the word for what has to stall: "goroutines" or "threads"
     * @param lines the source lines of the stalls, such as {@code Node.java:12}; empty if they are not known
     */
    public record Race(String tasks, List<String> lines) {}

    private RaceDiagnosis() {}

    /** Whether the simulator stalls any threads in this test. */
    public static boolean mayBeRace(Request failing) {
        NodeRuntime runtime = failing.host().runtime();
        boolean canStall = runtime instanceof NodeRuntime.PatchedGo || runtime instanceof NodeRuntime.ThreadedJvm;
        return canStall && failing.options().stress();
    }

    /** Repeats a failing test without stalls, and returns the race if it then passes. Otherwise returns empty. */
    public static Optional<Race> diagnose(SimEngine engine, Request failing) {
        if (!mayBeRace(failing)) {
            return Optional.empty();
        }
        TestOptions options = failing.options();
        boolean isGo = failing.host().runtime() instanceof NodeRuntime.PatchedGo;
        if (isGo && !ExactStall.plainLines(options.stallAt()).isEmpty()) {
            return Optional.empty(); // goroutines stall at given lines for a data race, which has a report of its own
        }

        RunResult withoutStalls = engine.player(failing).withoutStalls().play(options, Journal.NOBODY);
        if (!withoutStalls.asVariant().reason().isValid()) {
            return Optional.empty();
        }
        List<String> lines = options.stallAt().stream().map(ExactStall::lineOf).distinct().toList();
        return Optional.of(new Race(isGo ? "goroutines" : "threads", lines));
    }
}
