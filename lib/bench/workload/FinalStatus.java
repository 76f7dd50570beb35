package bench.workload;

import module java.base;
import bench.workload.generator.Invocation;

/**
 * What a run's final requests have shown so far, in a workload whose checker needs a reply to each of them.
 *
 * @param all each final request on each node
 * @param unserved those that have not been sent, or whose latest try has failed
 * @param replies the latest replies to the others. If they change, the nodes are still making progress
 * @param mayLag whether all are served, but the checker rejects the run. Later replies may change that
 */
public record FinalStatus(List<Request> all, List<Request> unserved, List<?> replies, boolean mayLag) {

    /** The status of a run whose final requests need no repetition. */
    public static final FinalStatus COMPLETE = new FinalStatus(List.of(), List.of(), List.of(), false);

    public record Request(String node, Invocation invocation) {}
}
