package bench.workload;

import module java.base;
import bench.history.History;
import bench.workload.backlog.Backlog;
import tools.jackson.databind.node.ObjectNode;

/**
 * A workload's part in the audits: the requests that the bench itself sends after the clients' last operation, to find
 * lost or diverged data. Upstream Maelstrom has no audits.
 *
 * @param backlogFinder finds in the history what each node's final reads lack. The bench then waits for those nodes
 * @param beginCommitAudit begins the audit of committed offsets, and returns the commits that each node must now list
 * @param replicas makes the audit that compares the nodes' final states; empty if the workload has none
 * @param valueRefresher changes a failed request before the bench sends it again: it replaces the values that the
 *     request writes with unused ones, from the supplier. That is for workloads that never write a value twice
 */
public record Audits(
        Function<History, List<Backlog>> backlogFinder,
        Supplier<List<Backlog>> beginCommitAudit,
        Optional<Function<History, ReplicaAudit>> replicas,
        BiConsumer<ObjectNode, LongSupplier> valueRefresher) {

    /** A value refresher that leaves a request unchanged. */
    static final BiConsumer<ObjectNode, LongSupplier> KEEP_VALUES = (_, _) -> {};

    static final Audits NONE = ofBacklogs(_ -> List.of(), KEEP_VALUES);

    /** Returns the audits of a workload that has no commits, and does not compare replicas. */
    static Audits ofBacklogs(Function<History, List<Backlog>> backlogs, BiConsumer<ObjectNode, LongSupplier> renewal) {
        Supplier<List<Backlog>> noCommits = List::of;
        return new Audits(backlogs, noCommits, Optional.empty(), renewal);
    }

    /** Returns a value refresher that puts an unused value into this field, in each request that has the field. */
    static BiConsumer<ObjectNode, LongSupplier> renewing(String field) {
        return (request, unusedValues) -> {
            if (request.has(field)) {
                request.put(field, unusedValues.getAsLong());
            }
        };
    }
}
