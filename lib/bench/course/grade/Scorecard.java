package bench.course.grade;

import module java.base;
import bench.course.Catalogue.Challenge;
import bench.verify.TestResult;

/** The grades of one person's programs. */
public record Scorecard(List<Grade> grades) {

    public Scorecard {
        grades = List.copyOf(grades);
    }

    /**
     * The grade that counts: one program that passes is enough. Among equal passes, it is the one with the fewest
     * messages, whichever test has ended first. Empty if the level has no program.
     */
    public Optional<Grade> best(Challenge level) {
        return grades.stream()
                .filter(grade -> grade.level().equals(level))
                .min(
                        Comparator.comparing(Grade::mark)
                                .thenComparing(grade -> grade.result().ending())
                                .thenComparing(
                                        Scorecard::messagesOfPass, Comparator.nullsLast(Comparator.naturalOrder())));
    }

    private static Double messagesOfPass(Grade grade) {
        return grade.result().isValid() ? grade.result().figures().msgsPerOp() : null;
    }

    public List<Challenge> passed() {
        return grades.stream().filter(grade -> grade.result().isValid()).map(Grade::level).distinct().toList();
    }

    public List<TestResult> results() {
        return grades.stream().map(Grade::result).toList();
    }
}
