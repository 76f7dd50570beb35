package bench.workload.backlog;

import module java.base;
import bench.check.Violation;
import bench.workload.ClientStep;

/**
 * What one node should have returned by the end of a test, but has not: for example, the elements that are missing from
 * its final read of a set.
 *
 * <p>The node may have lost them, or may only lag. To tell which, the bench keeps sending it {@link #request} after the
 * test, and the backlog shrinks with the replies. If it does not become empty, the bench asks for {@link #violation}.
 */
public interface Backlog {

    /** The anomalies that the workloads' checkers also report for a node that only lags. */
    Set<String> ANOMALIES = Set.of("lost", "unseen", "wrong-total");

    /** Returns the id of the node. */
    String node();

    /** Returns how much is still missing, such as a number of elements. It is 0 once the node has caught up. */
    int size();

    /** Returns a request for what is missing. Its reply updates this backlog, and may lead to a further request. */
    ClientStep.Ask request();

    /**
     * Returns the proof that the node still lacks something. Empty if it has caught up, or its replies prove nothing.
     *
     * @param waitedNanos for how long the bench has kept asking, which the proof mentions
     */
    Optional<Violation> violation(long waitedNanos);
}
