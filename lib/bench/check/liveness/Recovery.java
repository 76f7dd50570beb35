package bench.check.liveness;

import module java.base;
import bench.check.Violation;

/**
 * The result of a run's recovery phase. In that phase, after all faults have ended, the bench repeats the requests that
 * failed, to see whether the nodes serve them again.
 *
 * @param isChecked whether the run had a recovery phase
 * @param stuck     the violation for a request that was never served, or empty if there is none to report
 */
public record Recovery(boolean isChecked, Optional<Violation> stuck) {

    /** The result for a run without a recovery phase. */
    public static final Recovery UNCHECKED = new Recovery(false, Optional.empty());

    private static final List<String> ANOMALIES = List.of(LivenessChecker.NO_ANSWERS, LivenessChecker.FAILED_REQUESTS);

    /**
     * Whether a violation comes from a recovery phase. Other liveness checks report the same anomalies, but prove them
     * from the history alone, so their violations are not marked as showing at the end of the run.
     */
    public static boolean isRecoveryViolation(Violation violation) {
        return violation.showsAtEnd() && ANOMALIES.contains(violation.anomaly());
    }
}
