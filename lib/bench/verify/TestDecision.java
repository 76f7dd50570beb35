package bench.verify;

import module java.base;
import bench.check.Status;
import bench.finding.Finding;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;

/**
 * Decides the verdict of a test. Every {@link TestResult} gets its verdict from here when it is made, so no result is
 * valid while it has an error.
 */
final class TestDecision {

    private TestDecision() {}

    /**
     * Returns the verdict of a test.
     *
     * @param ofRuns   the verdict of the run that has failed, or valid if none has
     * @param findings those of all runs, and of the test as a whole. An error of the kind {@code UNTESTED} says that
     *                 the test lacks the evidence for a pass, as when a kind of randomized run never got a verdict
     */
    static Status decide(Status ofRuns, Explanations findings) {
        List<Explanation> errors = findings.errors();
        if (ofRuns != Status.VALID || errors.isEmpty()) {
            return ofRuns;
        }
        boolean onlyLacksEvidence = errors.stream().allMatch(error -> error.finding().kind() == Finding.Kind.UNTESTED);
        return onlyLacksEvidence ? Status.UNKNOWN : Status.INVALID;
    }
}
