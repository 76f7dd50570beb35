package bench.course.grade;

import module java.base;
import bench.check.Status;
import bench.course.Catalogue.Challenge;
import bench.course.discover.Submission;
import bench.verify.TestResult;

/**
 * How one program did at one level.
 *
 * @param tested the level whose test gave the result: this one, or an earlier one with the same test
 */
public record Grade(Challenge level, Submission submission, Challenge tested, TestResult result) {

    /** From the best to the worst. */
    public enum Mark {
        PASSED,
        PASSED_WITH_WARNING,
        FAILED,
        /** The program could not be built or started, so it has not failed its level. */
        NOT_RUN
    }

    public Mark mark() {
        if (result.isValid()) {
            return result.findings().warning().isEmpty() ? Mark.PASSED : Mark.PASSED_WITH_WARNING;
        }
        return result.ending() == Status.REFUSED ? Mark.NOT_RUN : Mark.FAILED;
    }
}
