package bench.report.explain;

import module java.base;
import bench.check.Verdict;
import bench.check.Violation;
import bench.finding.Detail;
import bench.history.Op;

/**
 * The detail of a finding that comes from a checker: the violation, and what the rest of the run shows about it. The
 * <em>proof</em> is the list of operations that demonstrate the violation.
 *
 * @param failedOp            the last operation of the proof, if it ended with an error; empty for a wrong answer
 * @param retries             the request that a node kept retrying until that operation timed out, if any
 * @param needsOtherNodes     whether a value had to travel between nodes for the operations of the proof to be correct
 * @param workloadVerdict     the verdict of the workload's own checker. An explanation may cite it to call the other
 *                            operations correct. Empty if there is none, or if a safety violation forbids that claim
 * @param isFirstLatencyLimit whether this is the run's first exceeded limit on latency, whose explanation follows a
 *                            slow value
 * @param isStaleRead         whether a wrong number would have been correct with the newest values of a key-value
 *                            store. Only the first finding of a run is checked for that
 * @param hasAdvice           whether the explanation names the mistake behind the violation, and says what to change
 * @param missedValueProgress how far a value got that a read has missed. Only a finding with a trace has this
 */
public record ViolationDetail(
        Violation violation,
        Optional<Op> failedOp,
        Optional<Retries> retries,
        boolean needsOtherNodes,
        Optional<Verdict> workloadVerdict,
        boolean isFirstLatencyLimit,
        boolean isStaleRead,
        boolean hasAdvice,
        Optional<MissedValue.Progress> missedValueProgress)
        implements Detail {

    /**
     * Whether a stuck node could have caused the violation. That is possible if a request has failed, or if a value had
     * to travel between nodes.
     */
    public boolean mayBeCausedByStuckNode() {
        return failedOp.isPresent() || needsOtherNodes;
    }

    /** Returns this detail with {@link #isStaleRead} set. */
    ViolationDetail asStaleRead() {
        return with(/* isStale= */ true, hasAdvice, missedValueProgress);
    }

    /** Returns this detail with {@link #hasAdvice} set. */
    public ViolationDetail asAdvised() {
        return with(isStaleRead, /* isAdvised= */ true, missedValueProgress);
    }

    ViolationDetail withMissedValueProgress(MissedValue.Progress progress) {
        return with(isStaleRead, hasAdvice, Optional.of(progress));
    }

    private ViolationDetail with(boolean isStale, boolean isAdvised, Optional<MissedValue.Progress> progress) {
        return new ViolationDetail(
                violation,
                failedOp,
                retries,
                needsOtherNodes,
                workloadVerdict,
                isFirstLatencyLimit,
                isStale,
                isAdvised,
                progress);
    }
}
