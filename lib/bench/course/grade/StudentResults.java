package bench.course.grade;

import module java.base;
import bench.base.text.Printable;
import bench.check.Status;
import bench.course.Catalogue;
import bench.course.discover.Submission;
import bench.report.ClassroomTable;
import bench.verify.TestResult;

/** What is known so far about one student of a class: the programs, and their grades. It is not thread-safe. */
final class StudentResults {

    private final String name;
    private final List<Submission> programs = new ArrayList<>();
    private final List<Grade> grades = new ArrayList<>();

    /** The files that do not count, because they are copies of this project's solutions. */
    private final List<String> copies = new ArrayList<>();

    /** The reasons why programs could not be found or graded, each in the form of a refused test. */
    private final List<TestResult> problems = new ArrayList<>();

    StudentResults(String name) {
        this.name = name;
    }

    void addContents(StudentFolder.Contents contents) {
        programs.addAll(contents.programs());
        copies.addAll(contents.copies());
    }

    void addGrade(Grade grade) {
        grades.add(grade);
    }

    void addProblem(Exception problem) {
        problems.add(TestResult.refused("programs", name, problem));
    }

    Stream<Submission> programs() {
        return programs.stream();
    }

    /** Returns the results of the student's tests, followed by a refused result for each problem. */
    Stream<TestResult> testResults() {
        return Stream.concat(grades.stream().map(Grade::result), problems.stream());
    }

    /** Reduces the grades to the best result at each level, and one sentence about the first failure. */
    ClassroomTable.Person summarize() {
        Scorecard scorecard = new Scorecard(grades);
        List<Grade> bestGrades =
                Catalogue.challenges().stream().flatMap(level -> scorecard.bestGrade(level).stream()).toList();
        List<TestResult> bestResults = bestGrades.stream().filter(Grade::isStarted).map(Grade::result).toList();
        List<String> notStarted =
                bestGrades.stream().filter(grade -> !grade.isStarted()).map(grade -> grade.level().level()).toList();

        Map<String, Status> statusByLevel = new LinkedHashMap<>();
        bestResults.forEach(result -> statusByLevel.put(result.test(), result.ending()));
        Map<String, ClassroomTable.Metrics> metricsByLevel =
                bestResults.stream().collect(Collectors.toMap(TestResult::test, StudentResults::metricsOf));
        Set<String> waiting = levelsAwaitingGrade();

        Optional<TestResult> failure =
                Stream.concat(bestResults.stream(), problems.stream()).filter(result -> !result.isValid()).findFirst();
        // A program that could not be run has not failed any particular level.
        String failedLevel =
                failure.filter(result -> result.ending() != Status.REFUSED).map(TestResult::test).orElse("");
        String explanation = failure.isPresent() ? headline(failure.get()) : firstWarning(scorecard.results());
        Optional<Path> failingRun = failure.flatMap(TestResult::store);

        return new ClassroomTable.Person(
                name, statusByLevel, metricsByLevel, failedLevel, explanation, failingRun, waiting, notStarted, copies);
    }

    private static ClassroomTable.Metrics metricsOf(TestResult result) {
        return new ClassroomTable.Metrics(result.figures(), result.bytesPerOperation());
    }

    /** Returns the levels that have a program but no grade yet. After a problem, no further grades are expected. */
    private Set<String> levelsAwaitingGrade() {
        Set<String> waiting = new TreeSet<>();
        if (problems.isEmpty()) {
            for (Submission program : programs) {
                program.levels().forEach(level -> waiting.add(level.level()));
            }
            grades.forEach(grade -> waiting.remove(grade.level().level()));
        }
        return waiting;
    }

    /** Returns a sentence about the first level that passed with a warning, or "" if there is none. */
    private static String firstWarning(List<TestResult> results) {
        for (TestResult result : results) {
            if (result.isValid() && !result.explanationLines().isEmpty()) {
                return "Level %s passed with a warning: %s".formatted(result.test(), headline(result));
            }
        }
        return "";
    }

    /** Returns the first line of a result's explanation. */
    private static String headline(TestResult result) {
        return Printable.text(result.explanationLines().getFirst());
    }
}
