package bench.course.grade;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.ActivityListener;
import bench.base.os.Children;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.course.discover.Submission;
import bench.program.java.Sources;
import bench.report.ClassroomTable;
import bench.verify.TestResult;

/**
 * Grades the programs of a whole class, with one folder for each student. The table of results is saved after every
 * grade, so that {@code maelstrom serve} can show it while the grading is still in progress.
 */
public final class Classroom {

    private final Grader grader;
    private final GradeListener listener;

    /** One row for each student. Grading threads hold this object's lock, because saving the table reads all rows. */
    private final List<StudentResults> rows = new ArrayList<>();

    /** One task for each program. They are started after the programs of all students have been found. */
    private final List<Runnable> gradingTasks = new ArrayList<>();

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
        listener.found(classroom.rows.stream().flatMap(StudentResults::programs).toList());

        try (ExecutorService threads = Executors.newFixedThreadPool(grader.context().processors())) {
            classroom.gradingTasks.forEach(threads::execute);
        } // closing the executor waits for all tasks
        return classroom;
    }

    /** Adds a row for a student, finds the student's programs, and queues a grading task for each program. */
    private void addStudent(String name, Path folder, GradeCache cache, Duration timeout) throws InterruptedException {
        StudentResults row = new StudentResults(name);
        rows.add(row);
        try {
            Author.Student student = new Author.Student(name, new StudentFolder(grader, cache, folder), timeout);
            StudentFolder.Contents contents = student.folder().findPrograms();
            row.addContents(contents);

            for (Submission program : contents.programs()) {
                gradingTasks.add(() -> gradeProgram(row, student, program));
            }
            contents.notes().forEach(listener::noted);
            require(!contents.programs().isEmpty(), "No program for any level was found.");
        } catch (IOException | RuntimeException e) {
            addProblem(row, e);
        }
    }

    private void gradeProgram(StudentResults row, Author.Student student, Submission program) {
        try {
            Grader quietGrader = grader.withContext(grader.context().with(ActivityListener.NONE));
            quietGrader.grade(student, List.of(program), grade -> addGrade(row, grade));
        } catch (IOException | RuntimeException e) { // whatever went wrong, the other students must get their results
            addProblem(row, e);
        }
    }

    private synchronized void addGrade(StudentResults row, Grade grade) throws IOException {
        row.addGrade(grade);
        saveTable();
        listener.graded(grade);
    }

    private synchronized void addProblem(StudentResults row, Exception problem) {
        row.addProblem(problem);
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
        return rows.stream().flatMap(StudentResults::testResults).toList();
    }

    /** Returns the table of the grades so far, with a row for each student. */
    public ClassroomTable table() {
        List<String> levels = Catalogue.challenges().stream().map(Challenge::level).toList();
        return new ClassroomTable(levels, rows.stream().map(StudentResults::summarize).toList());
    }
}
