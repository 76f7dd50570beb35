import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.check.Status;
import bench.finding.Code;
import bench.finding.Finding;
import bench.finding.Finding.Severity;
import bench.report.explain.Explanations;
import bench.verify.TestResult;
import org.junit.jupiter.api.Test;

/** A test with an error is never valid, however the error gets into its result. */
class TestDecisionTest {

    private static final Finding WARNING = Finding.of(Code.SECOND_REPLY);
    private static final Finding ERROR = WARNING.with(Severity.ERROR);
    private static final Finding NO_EVIDENCE = Finding.of(Code.SEARCH_UNDECIDED);

    private static TestResult result(Status ofRuns, Finding... findings) {
        return new TestResult("1", "node", "sim", ofRuns, Explanations.of(List.of(findings)), Duration.ZERO);
    }

    @Test
    void aWarningThatIsRaisedToAnErrorFailsTheTest() {
        Explanations error = Explanations.of(List.of(ERROR));

        assertEquals(Status.VALID, result(Status.VALID, WARNING).ending());
        assertEquals(Status.INVALID, result(Status.VALID, ERROR).ending());
        assertEquals(Status.INVALID, result(Status.VALID).withFindings(error).ending());
        assertEquals(Status.INVALID, result(Status.VALID).withLeadingFindings(error).ending());
        assertEquals(Status.INVALID, result(Status.INVALID, ERROR).withEnding(Status.VALID).ending());
    }

    @Test
    void missingEvidenceLeavesATestUndecidedUnlessItFails() {
        assertEquals(Status.UNKNOWN, result(Status.VALID, NO_EVIDENCE).ending());
        assertEquals(Status.INVALID, result(Status.VALID, NO_EVIDENCE, ERROR).ending());
        assertEquals(Status.INVALID, result(Status.INVALID, NO_EVIDENCE).ending());
    }
}
