package bench.workload;

import module java.base;
import bench.history.History;
import bench.workload.backlog.Backlog;
import tools.jackson.databind.node.ObjectNode;

/**
 * What the bench itself asks the nodes after the last operation. Upstream Maelstrom asks nothing.
 *
 * @param backlogs what the final operations of single nodes lack, where the checker does not look at every node
 * @param commits  begins the audit of commits, and returns those that each node must now show
 * @param replicas compares what the nodes have in the end
 * @param renewal  gives unused values to a failed request that is sent again, if clients never write a value twice
 */
public record Audits(
        Function<History, List<Backlog>> backlogs,
        Supplier<List<Backlog>> commits,
        Optional<Function<History, ReplicaAudit>> replicas,
        BiConsumer<ObjectNode, LongSupplier> renewal) {

    static final Audits NONE = new Audits(_ -> List.of(), List::of, Optional.empty(), (_, _) -> {});

    /** The renewal for requests that write the value in this field. */
    static BiConsumer<ObjectNode, LongSupplier> renewing(String field) {
        return (request, unusedValues) -> {
            if (request.has(field)) {
                request.put(field, unusedValues.getAsLong());
            }
        };
    }
}
