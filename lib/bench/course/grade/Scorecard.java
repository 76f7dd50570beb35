package bench.course.grade;

import module java.base;
import bench.course.Catalogue.Challenge;
import bench.verify.TestResult;

/** The grades of one person's programs. */
public record Scorecard(List<Grade> grades) {

    public Scorecard {
        grades = List.copyOf(grades);
    }

    /** The grade that counts: one program that passes is enough. Empty if the level has no program. */
    public Optional<Grade> best(Challenge level) {
        return grades.stream().filter(grade -> grade.level().equals(level))
                .min(Comparator.comparing(Grade::mark).thenComparing(grade -> grade.result().ending()));
    }

    public List<Challenge> passed() {
        return grades.stream().filter(grade -> grade.result().isValid()).map(Grade::level).distinct().toList();
    }

    public List<TestResult> results() {
        return grades.stream().map(Grade::result).toList();
    }
}
