package bench.course.grade;

import module java.base;
import bench.course.Catalogue.Challenge;
import bench.verify.TestResult;

/** The grades of one person's programs. A level has several grades if several programs were tested on it. */
public record Scorecard(List<Grade> grades) {

    /** The message count breaks ties between passes, so that the choice does not depend on which test ended first. */
    private static final Comparator<Grade> BEST_FIRST =
            Comparator.comparing(Grade::mark)
                    .thenComparing(grade -> grade.result().ending())
                    .thenComparing(Scorecard::messagesPerOperation, Comparator.nullsLast(Comparator.naturalOrder()));

    public Scorecard {
        grades = List.copyOf(grades);
    }

    /**
     * Returns the grade that counts for a level, or empty if the level has no program. One program that passes is
     * enough. Among equal passes, the one with the fewest messages counts.
     */
    public Optional<Grade> bestGrade(Challenge level) {
        return grades.stream().filter(grade -> grade.level().equals(level)).min(BEST_FIRST);
    }

    /** Returns the messages per operation of a passed test. Null if it has not passed, or has no message count. */
    private static Double messagesPerOperation(Grade grade) {
        return grade.result().isValid() ? grade.result().figures().msgsPerOp() : null;
    }

    /** Returns the levels that at least one program has passed. */
    public List<Challenge> passedLevels() {
        return grades.stream().filter(grade -> grade.result().isValid()).map(Grade::level).distinct().toList();
    }

    public List<TestResult> results() {
        return grades.stream().map(Grade::result).toList();
    }
}
