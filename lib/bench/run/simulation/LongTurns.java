package bench.run.simulation;

import module java.base;
import bench.base.ActivityListener;
import bench.node.NodeFactory;
import bench.node.NodeFailure;
import bench.node.jvm.Script;
import bench.run.TestOptions;

/**
 * What the runs of a test share about nodes that compute for long: who is told, and which turns have been stopped as
 * endless. A failing run is made again to confirm and to store it. Since it is deterministic, the same turn need not
 * use up its limit again. Any other turn, and any other run, gets the whole limit.
 */
public final class LongTurns {

    final ActivityListener listener;
    private final Map<Turn, NodeFailure> endless = new ConcurrentHashMap<>();

    /** @param events how many the event loop has handled before it */
    private record Turn(NodeFactory program, TestOptions run, long events) {

        static Turn currentOf(SimulatedLauncher launcher) {
            return new Turn(launcher.factory, launcher.options, launcher.loop.handled());
        }
    }

    public LongTurns(ActivityListener listener) {
        this.listener = listener;
    }

    /** Only a script on the helper fails by a loop. Any other program goes on in real time. */
    public void noteStop(SimulatedLauncher launcher, NodeFailure failure) {
        if (failure.kind() == NodeFailure.Kind.LOOP && launcher.factory instanceof Script) {
            endless.put(Turn.currentOf(launcher), failure);
        }
    }

    /** Whether a run with the launcher's options has had an endless turn. */
    public boolean hasLooped(SimulatedLauncher launcher) {
        return endless.keySet().stream().anyMatch(turn -> turn.run.equals(launcher.options));
    }

    /** How the launcher's current turn has ended before, if it was endless. */
    public Optional<NodeFailure> knownEnd(SimulatedLauncher launcher) {
        return Optional.ofNullable(endless.get(Turn.currentOf(launcher)));
    }
}
