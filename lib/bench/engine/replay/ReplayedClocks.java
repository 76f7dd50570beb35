package bench.engine.replay;

import module java.base;
import bench.history.ClockStep;
import bench.history.Event;
import bench.history.FaultTarget;
import bench.history.FaultType;
import bench.history.Skew;
import bench.run.simulation.SimulatedLauncher;

/**
 * Repeats the clock faults of the original run in a replay. Other faults need no action: a node's steps already show
 * all that they did to the node. For example, a message that a partition dropped is not among its inputs.
 */
final class ReplayedClocks {

    /** The speed of a clock that is not skewed. */
    private static final int NORMAL_SPEED_PERCENT = 100;

    private final SimulatedLauncher launcher;
    private final Map<String, NodeReplay> nodes;

    /** The target of the latest fault of each type. The journal names a target only where a fault begins. */
    private final Map<FaultType, FaultTarget> targets = new HashMap<>();

    /** @param nodes a view of the replayed nodes, by their ids */
    ReplayedClocks(SimulatedLauncher launcher, Map<String, NodeReplay> nodes) {
        this.launcher = launcher;
        this.nodes = nodes;
    }

    /** Begins or ends a fault, if it affects a clock. */
    void apply(Event.Fault fault) {
        if (!affectsClock(fault.type())) {
            return;
        }
        if (fault.begins()) {
            targets.put(fault.type(), fault.target());
            begin(fault.target());
        } else {
            end(targets.get(fault.type()));
        }
    }

    private static boolean affectsClock(FaultType type) {
        return switch (type) {
            case CLOCK, CLOCK_BACK -> true;
            case PARTITION, KILL, PAUSE, LOSS, DUPLICATE, REORDER, SLOW, HOLD, DROP -> false;
        };
    }

    private void begin(FaultTarget target) {
        if (target instanceof Skew(String id, long leapMillis, int percent) && nodes.containsKey(id)) {
            nodes.get(id).skew(TimeUnit.MILLISECONDS.toNanos(leapMillis), percent);
        } else if (target instanceof ClockStep(String id, long backMillis)) {
            launcher.wallClocks.setLag(id, TimeUnit.MILLISECONDS.toNanos(backMillis));
        }
    }

    private void end(FaultTarget target) {
        if (target instanceof Skew(String id, _, _) && nodes.containsKey(id)) {
            nodes.get(id).skew(/* leapNanos= */ 0, NORMAL_SPEED_PERCENT);
        } else if (target instanceof ClockStep(String id, _)) {
            launcher.wallClocks.setLag(id, 0);
        }
    }
}
