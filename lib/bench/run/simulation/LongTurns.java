package bench.run.simulation;

import module java.base;
import bench.base.ActivityListener;
import bench.node.NodeFactory;
import bench.node.NodeFailure;
import bench.node.jvm.Script;
import bench.run.TestOptions;

/**
 * Remembers, for all runs of a test, where a node was stopped in an endless loop.
 *
 * <p>A turn is the time from when a node is woken until it waits again. The watchdog stops a turn that computes for too
 * long, which takes many seconds. A failing run is then repeated, to confirm it and to store it. Runs are
 * deterministic, so the repetition reaches the same endless turn, and can be stopped there at once. Any other turn, and
 * any other run, still gets the whole time limit.
 */
public final class LongTurns {

    /** Gets the alerts about nodes that compute for long. */
    final ActivityListener listener;

    private final Map<Turn, NodeFailure> endlessTurns = new ConcurrentHashMap<>();

    /** Identifies a turn by its run, and by the number of events that the event loop has handled before it. */
    private record Turn(NodeFactory program, TestOptions options, long handledEvents) {

        static Turn currentOf(SimulatedLauncher launcher) {
            return new Turn(launcher.factory, launcher.options, launcher.loop.handled());
        }
    }

    public LongTurns(ActivityListener listener) {
        this.listener = listener;
    }

    /**
     * Remembers the launcher's current turn if it was stopped as an endless loop. This applies only to a script that
     * uses the helper library, whose failing run is repeated. For any other program, the test goes on in real time
     * instead.
     */
    public void noteStop(SimulatedLauncher launcher, NodeFailure failure) {
        if (failure.kind() == NodeFailure.Kind.LOOP && launcher.factory instanceof Script) {
            endlessTurns.put(Turn.currentOf(launcher), failure);
        }
    }

    /** Whether an earlier run with the launcher's options has had an endless turn. */
    public boolean hasLooped(SimulatedLauncher launcher) {
        return endlessTurns.keySet().stream().anyMatch(turn -> turn.options().equals(launcher.options));
    }

    /** Returns the failure with which the launcher's current turn was stopped in an earlier run, if it was. */
    public Optional<NodeFailure> knownEnd(SimulatedLauncher launcher) {
        return Optional.ofNullable(endlessTurns.get(Turn.currentOf(launcher)));
    }
}
