package bench.report.explain;

import module java.base;

import bench.check.Violation;
import bench.finding.Detail;
import bench.history.Op;
import bench.report.cost.Route;

/**
 * The detail of a finding that comes from a checker: the violation, and what the rest of the run shows about it. The
 * <em>proof</em> is the list of operations that demonstrate the violation.
 *
 * @param failedOp            the last operation of the proof, if it ended with an error; empty for a wrong answer
 * @param retries             the request that a node kept retrying until that operation timed out, if any
 * @param refusedCommit       the commit of an old offset whose refusal has failed a Kafka poll, if any
 * @param needsOtherNodes     whether a value had to travel between nodes for the operations of the proof to be correct
 * @param spread              where a write went, if the violation is that somebody has missed it
 * @param isStaleRead         whether a wrong total would have been correct with the newest values of a key-value store
 * @param areAnswersCorrect   whether neither the workload's checker nor that of safety has found anything wrong
 * @param isFirstLatencyLimit whether this is the run's first exceeded limit on latency
 * @param slowRoute           for that limit, the way of a value that shows the latency, if one can be followed
 */
public record ViolationDetail(
        Violation violation,
        Optional<Op> failedOp,
        Optional<Retries> retries,
        Optional<RefusedCommit> refusedCommit,
        boolean needsOtherNodes,
        Optional<Spread> spread,
        boolean isStaleRead,
        boolean areAnswersCorrect,
        boolean isFirstLatencyLimit,
        Optional<Route> slowRoute)
        implements Detail {

    /**
     * Whether a stuck node could have caused the violation. That is possible if a request has failed, or if a value had
     * to travel between nodes.
     */
    public boolean mayBeCausedByStuckNode() {
        return failedOp.isPresent() || needsOtherNodes;
    }

    /** Whether a read has missed a value although that value had reached its node. */
    public boolean hasMissedValueArrived() {
        Optional<Spread.Progress> progress = spread.flatMap(Spread::progress);
        return progress.isPresent() && progress.get().compareTo(Spread.Progress.ARRIVED) <= 0;
    }
}
