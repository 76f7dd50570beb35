package bench.workload.model;

import module java.base;
import bench.check.Requirement;
import bench.check.Violation;
import bench.check.liveness.Coordination;
import bench.history.History;
import bench.history.Op;
import bench.workload.Workload;
import bench.workload.Workload.Invocation;

/**
 * Drives a quiet run with a workload's model, and checks its history.
 *
 * @param isAlwaysAvailable whether the test demands availability, which leaves no room for elections and followers
 */
public record QuietRun(Workload workload, List<String> nodes, boolean isAlwaysAvailable) {

    /** Gets requests to the nodes. */
    public interface Transport {

        /** Waits, performs an operation, and returns its completion; empty if the run is over. */
        Optional<Op> perform(Duration pause, String node, Invocation request);
    }

    /** @param violations at most one, because the run ends with it */
    public record Deviations(Map<Requirement, Violation> violations, Optional<Violation> warning) {
    }

    public Deviations drive(Transport transport) {
        QuietClient client = new QuietClient(nodes, isAlwaysAvailable ? Coordination.NONE : workload.coordination(),
                transport);
        Map<Requirement, Violation> violations = new EnumMap<>(Requirement.class);
        try {
            workload.model().exercise(client);
        } catch (QuietClient.StopException stop) {
            stop.mismatch.ifPresent(mismatch -> violations.put(mismatch.requirement(), mismatch.violation()));
        }
        return new Deviations(violations, client.tolerated.stream().findFirst().map(Mismatch::warning));
    }

    /** Gives the model the replies of a history, as far as that has the model's requests. */
    public Deviations check(History history) {
        Queue<Op> begun = history.invocations().collect(Collectors.toCollection(ArrayDeque::new));
        return drive((_, _, request) -> Optional.ofNullable(begun.poll())
                .filter(op -> request.value().equals(op.value())).map(history::completionOf)
                .filter(end -> !end.isInvoke()));
    }
}
