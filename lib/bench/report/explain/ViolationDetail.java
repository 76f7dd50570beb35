package bench.report.explain;

import module java.base;
import bench.check.Verdict;
import bench.check.Violation;
import bench.finding.Detail;
import bench.history.Op;

/**
 * The detail of a finding that a checker has made.
 *
 * @param failed      the last operation of the proof, if it ended with an error
 * @param retries     what a node kept retrying until that operation timed out
 * @param needsOthers whether a value had to travel between nodes for the proof's operations to be right
 * @param workload    the verdict of the workload's own checker, if it is among those that the violation came with
 * @param isSlowest   whether this is the first exceeded limit on latency, which shows the route of a value
 * @param isStaleRead whether a wrong number would have been right with the newest values of a store. Only the leading
 *                    finding of a run is examined for that
 */
public record ViolationDetail(
        Violation violation,
        Optional<Op> failed,
        Optional<Retries> retries,
        boolean needsOthers,
        Optional<Verdict> workload,
        boolean isSlowest,
        boolean isStaleRead)
        implements Detail {

    /** Whether a node that has stopped can be the cause: a request has failed, or a value may not have travelled. */
    public boolean mayFollowFromStop() {
        return failed.isPresent() || needsOthers;
    }

    ViolationDetail asStaleRead() {
        return new ViolationDetail(violation, failed, retries, needsOthers, workload, isSlowest, true);
    }
}
