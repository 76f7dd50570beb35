package bench.course.grade;

import module java.base;
import bench.check.Status;
import bench.course.Catalogue.Challenge;
import bench.course.discover.Submission;
import bench.history.format.Keyword;
import bench.report.ClassroomTable;
import bench.verify.TestResult;

/**
 * The result of testing one program on one level.
 *
 * @param testedLevel the level whose test was actually run. It differs from {@code level} if an earlier level has the
 *     same test, as 5b has for 5c, and that level's result was reused
 */
public record Grade(Challenge level, Submission submission, Challenge testedLevel, TestResult result) {

    /** The outcome in the form that a scorecard shows, ordered from the best to the worst. */
    public enum Mark {
        PASSED,
        PASSED_WITH_WARNING,
        FAILED,
        /** The program could not be built or started, so it has not failed its level. */
        NOT_RUN,
        /** The program is an untouched starter, and was not tested. */
        NOT_STARTED
    }

    public Mark mark() {
        if (result.isValid()) {
            return result.findings().warning().isEmpty() ? Mark.PASSED : Mark.PASSED_WITH_WARNING;
        }
        if (result.ending() == Status.REFUSED) {
            return Mark.NOT_RUN;
        }
        return submission.isUntouchedStarter() ? Mark.NOT_STARTED : Mark.FAILED;
    }

    public boolean isStarted() {
        return mark() != Mark.NOT_STARTED;
    }

    /** Returns the fields of this grade for scripts to read. */
    public Map<Keyword, Object> toMap() {
        Map<Keyword, Object> fields = new LinkedHashMap<>(result.toMap());
        if (!isStarted()) {
            fields.put(Keyword.of("verdict"), ClassroomTable.NOT_STARTED);
        }
        return fields;
    }
}
