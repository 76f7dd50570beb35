package bench.run.probe;

import module java.base;
import bench.history.FaultType;
import bench.history.Partition;
import bench.run.Plan;

/**
 * Decides whether a correct cluster can serve a scenario's probe. It can if no fault is active, or if the only fault is
 * a partition that leaves the probed node on a side with a majority.
 */
public final class ProbeConditions {

    private ProbeConditions() {}

    /** Whether a correct cluster can serve all probes of a plan. */
    public static boolean areMet(Plan plan, List<String> nodes) {
        return plan.probes().stream().allMatch(probe -> describeObstacle(probe, plan, nodes).isEmpty());
    }

    /** Says why even a correct cluster may never serve this probe. Returns empty if it must serve it. */
    public static Optional<String> describeObstacle(Plan.Call probe, Plan plan, List<String> nodes) {
        List<Plan.FaultChange> active = activeFaults(plan, probe.nanos());
        if (active.isEmpty()) {
            return Optional.empty();
        }
        if (active.size() > 1 || active.getFirst().fault() != FaultType.PARTITION) {
            return Optional.of("all faults must have ended before a probe, except for one cut");
        }

        Partition partition = (Partition) active.getFirst().target();
        boolean hasMajority = 2 * partition.sideOf(probe.node(), nodes).size() > nodes.size();
        if (!hasMajority) {
            return Optional.of("a probe needs a majority, but the cut leaves " + probe.node() + " on no such side");
        }
        return Optional.empty();
    }

    /** Returns the beginnings of the faults that have not ended by this time. */
    private static List<Plan.FaultChange> activeFaults(Plan plan, long nanos) {
        List<Plan.FaultChange> active = new ArrayList<>();
        for (Plan.FaultChange change : plan.faults()) {
            if (change.nanos() > nanos) {
                continue;
            }
            if (change.begins()) {
                active.add(change);
            } else {
                active.removeIf(beginning -> beginning.fault() == change.fault());
            }
        }
        return active;
    }
}
