package bench.check.liveness;

import module java.base;
import bench.check.Violation;

/**
 * What the recovery phase of a run has shown.
 *
 * @param isChecked whether the run has had that phase
 * @param stuck     the request that was never served
 */
public record Recovery(boolean isChecked, Optional<Violation> stuck) {

    public static final Recovery UNCHECKED = new Recovery(false, Optional.empty());

    /** Whether a violation comes from a recovery phase. The other checks of liveness need only the history. */
    public static boolean isFailedBy(Violation violation) {
        return violation.showsAtEnd()
                && List.of(LivenessChecker.NO_ANSWERS, LivenessChecker.FAILED_REQUESTS).contains(violation.anomaly());
    }
}
