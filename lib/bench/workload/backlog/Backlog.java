package bench.workload.backlog;

import module java.base;
import bench.check.Violation;
import bench.workload.ClientStep;

/**
 * What one node has yet to show, such as the values that its final reads lack. The node may only lag, so the bench goes
 * on asking it after the test, and the backlog shrinks with its replies.
 */
public interface Backlog {

    /** The anomalies of the workloads' checkers that a node shows if it only lags. */
    Set<String> ANOMALIES = Set.of("lost", "unseen", "wrong-total");

    String node();

    /** How many values are still missing. */
    int size();

    /** The request for the missing values. Taking its reply updates this backlog, and may give a further request. */
    ClientStep.Ask request();

    /** The proof that the node still lacks a value, after it was asked for this long; empty if there is none. */
    Optional<Violation> violation(long waitedNanos);
}
