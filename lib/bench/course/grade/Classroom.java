package bench.course.grade;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.ActivityListener;
import bench.base.os.Children;
import bench.base.text.Printable;
import bench.check.Status;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.course.discover.Submission;
import bench.program.java.Sources;
import bench.report.ClassroomTable;
import bench.run.result.Figures;
import bench.verify.TestResult;

/**
 * Grades the programs of a whole class, with one folder for each student. The table of results is saved after every
 * grade, so that {@code maelstrom serve} can show it while the grading is still in progress.
 */
public final class Classroom {

    private final Grader grader;
    private final GradeListener listener;
    private final List<Row> rows = new ArrayList<>();

    /** One task for each program. They are started after the programs of all students have been found. */
    private final List<Runnable> gradingTasks = new ArrayList<>();

    /** What is known so far about one student. */
    private static final class Row {
        final String name;
        final List<Submission> programs = new ArrayList<>();
        final List<Grade> grades = new ArrayList<>();

        /** The files that do not count, because they are copies of this project's solutions. */
        final List<String> copies = new ArrayList<>();

        /** The reasons why programs could not be found or graded, each in the form of a refused test. */
        final List<TestResult> problems = new ArrayList<>();

        Row(String name) {
            this.name = name;
        }
    }

    private Classroom(Grader grader, GradeListener listener) {
        // A student may hand in a script without the helper library that it uses.
        this.grader = grader.withContext(Sources.lendingHelper(grader.context()));
        this.listener = listener;
    }

    /**
     * Finds and grades the programs of all students, as many programs at a time as there are processors.
     *
     * @param folders each student's folder, by the student's name
     * @param timeout how long one test may take, in real time
     */
    public static Classroom grade(Grader grader, Map<String, Path> folders, Duration timeout, GradeListener listener)
            throws IOException, InterruptedException {
        GradeCache cache = GradeCache.in(grader.context(), timeout);
        Classroom classroom = new Classroom(grader, listener);
        for (String name : folders.keySet()) {
            classroom.addStudent(name, folders.get(name), cache, timeout);
        }
        listener.found(classroom.rows.stream().flatMap(row -> row.programs.stream()).toList());

        try (ExecutorService threads = Executors.newFixedThreadPool(grader.context().processors())) {
            classroom.gradingTasks.forEach(threads::execute);
        } // closing the executor waits for all tasks
        return classroom;
    }

    /** Adds a row for a student, finds the student's programs, and queues a grading task for each program. */
    private void addStudent(String name, Path folder, GradeCache cache, Duration timeout) throws InterruptedException {
        Row row = new Row(name);
        rows.add(row);
        try {
            Author.Student student = new Author.Student(name, new StudentFolder(grader, cache, folder), timeout);
            StudentFolder.Contents contents = student.folder().findPrograms();
            row.programs.addAll(contents.programs());
            row.copies.addAll(contents.copies());

            for (Submission program : contents.programs()) {
                gradingTasks.add(() -> gradeProgram(row, student, program));
            }
            contents.notes().forEach(listener::noted);
            require(!row.programs.isEmpty(), "No program for any level was found.");
        } catch (IOException | RuntimeException e) {
            addProblem(row, e);
        }
    }

    private void gradeProgram(Row row, Author.Student student, Submission program) {
        try {
            Grader quietGrader = grader.withContext(grader.context().with(ActivityListener.NONE));
            quietGrader.grade(student, List.of(program), grade -> addGrade(row, grade));
        } catch (IOException | RuntimeException e) { // whatever went wrong, the other students must get their results
            addProblem(row, e);
        }
    }

    private synchronized void addGrade(Row row, Grade grade) throws IOException {
        row.grades.add(grade);
        saveTable();
        listener.graded(grade);
    }

    private synchronized void addProblem(Row row, Exception problem) {
        row.problems.add(TestResult.refused("programs", row.name, problem));
        saveTable();
    }

    private void saveTable() {
        if (Children.ending()) {
            return; // Ctrl-C kills the running tests, and they must not be recorded as failures
        }
        try {
            table().write(grader.context().absoluteFolder());
        } catch (IOException e) {
            // The file is optional: the table is still printed at the end.
        }
    }

    /** Returns the results of all students' tests, including a refused result for each problem. */
    public List<TestResult> results() {
        return rows.stream()
                .flatMap(row -> Stream.concat(row.grades.stream().map(Grade::result), row.problems.stream()))
                .toList();
    }

    /** Returns the table of the grades so far, with a row for each student. */
    public ClassroomTable table() {
        List<String> levels = Catalogue.challenges().stream().map(Challenge::level).toList();
        return new ClassroomTable(levels, rows.stream().map(Classroom::summarize).toList());
    }

    /** Reduces a student's grades to the best result at each level, and one sentence about the first failure. */
    private static ClassroomTable.Person summarize(Row row) {
        Scorecard scorecard = new Scorecard(row.grades);
        List<TestResult> bestResults =
                Catalogue.challenges().stream()
                        .flatMap(level -> scorecard.best(level).stream())
                        .map(Grade::result)
                        .toList();

        Map<String, Status> statusByLevel = new LinkedHashMap<>();
        bestResults.forEach(result -> statusByLevel.put(result.test(), result.ending()));
        Map<String, Figures> metricsByLevel =
                bestResults.stream().collect(Collectors.toMap(TestResult::test, TestResult::figures));
        Set<String> waiting = levelsAwaitingGrade(row, statusByLevel.keySet());

        Optional<TestResult> failure =
                Stream.concat(bestResults.stream(), row.problems.stream())
                        .filter(result -> !result.isValid())
                        .findFirst();
        // A program that could not be run has not failed any particular level.
        String failedLevel =
                failure.filter(result -> result.ending() != Status.REFUSED).map(TestResult::test).orElse("");
        String explanation = failure.isPresent() ? headline(failure.get()) : firstWarning(scorecard.results());
        Optional<Path> failingRun = failure.flatMap(TestResult::store);

        return new ClassroomTable.Person(
                row.name, statusByLevel, metricsByLevel, failedLevel, explanation, failingRun, waiting, row.copies);
    }

    /** Returns the levels that have a program but no grade yet. After a problem, no further grades are expected. */
    private static Set<String> levelsAwaitingGrade(Row row, Set<String> gradedLevels) {
        Set<String> waiting = new TreeSet<>();
        if (row.problems.isEmpty()) {
            for (Submission program : row.programs) {
                program.levels().forEach(level -> waiting.add(level.level()));
            }
            waiting.removeAll(gradedLevels);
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
