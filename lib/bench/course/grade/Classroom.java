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

/** Runs a {@link Grader} on the folders of many students, and keeps the table of their grades up to date. */
public final class Classroom {

    private final Grader grader;
    private final GradeListener listener;
    private final List<Row> rows = new ArrayList<>();
    private final List<Runnable> tests = new ArrayList<>();

    /** @param problems why programs of this student could not be found or graded */
    private record Row(
            String name,
            List<Submission> programs,
            List<String> copies,
            List<Grade> grades,
            List<TestResult> problems) {}

    private Classroom(Grader grader, GradeListener listener) {
        this.grader = grader.in(Sources.lendingHelper(grader.context()));
        this.listener = listener;
    }

    /**
     * Grades as many programs at a time as there are processors.
     *
     * @param folders by the name of the student
     * @param timeout how long one test may take, in real time
     */
    public static Classroom grade(Grader grader, Map<String, Path> folders, Duration timeout, GradeListener listener)
            throws IOException, InterruptedException {
        GradeCache cache = GradeCache.in(grader.context(), timeout);
        Classroom classroom = new Classroom(grader, listener);
        for (String name : folders.keySet()) {
            classroom.enroll(name, folders.get(name), cache, timeout);
        }
        listener.found(classroom.rows.stream().flatMap(row -> row.programs.stream()).toList());
        try (ExecutorService threads = Executors.newFixedThreadPool(grader.context().processors())) {
            classroom.tests.forEach(threads::execute);
        }
        return classroom;
    }

    private void enroll(String name, Path folder, GradeCache cache, Duration timeout) throws InterruptedException {
        Row row = new Row(name, new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        rows.add(row);
        try {
            Author.Student student = new Author.Student(name, new StudentFolder(grader, cache, folder), timeout);
            StudentFolder.Contents found = student.folder().find();
            row.programs.addAll(found.programs());
            row.copies.addAll(found.copies());
            found.programs().forEach(program -> tests.add(() -> grade(row, student, program)));
            found.notes().forEach(listener::noted);
            require(!row.programs.isEmpty(), "No program for any level was found.");
        } catch (IOException | RuntimeException e) {
            addProblem(row, e);
        }
    }

    private void grade(Row row, Author.Student student, Submission program) {
        try {
            grader.in(grader.context().with(ActivityListener.NONE))
                    .grade(student, List.of(program), grade -> add(row, grade));
        } catch (IOException | RuntimeException e) { // whatever it is, the others must get their results
            addProblem(row, e);
        }
    }

    private synchronized void add(Row row, Grade grade) throws IOException {
        row.grades.add(grade);
        save();
        listener.graded(grade);
    }

    private synchronized void addProblem(Row row, Exception problem) {
        row.problems.add(TestResult.refused("programs", row.name, problem));
        save();
    }

    /** For {@code maelstrom serve}, which may be showing the table. */
    private void save() {
        try {
            if (!Children.ending()) { // Ctrl-C also ends tests, which have not failed
                table().write(grader.context().absoluteFolder());
            }
        } catch (IOException e) {
            // The table is printed all the same.
        }
    }

    public List<TestResult> results() {
        return rows.stream()
                .flatMap(row -> Stream.concat(row.grades.stream().map(Grade::result), row.problems.stream()))
                .toList();
    }

    public ClassroomTable table() {
        return new ClassroomTable(
                Catalogue.challenges().stream().map(Challenge::level).toList(),
                rows.stream().map(Classroom::person).toList());
    }

    private static ClassroomTable.Person person(Row row) {
        Scorecard card = new Scorecard(row.grades);
        List<TestResult> best =
                Catalogue.challenges().stream().flatMap(level -> card.best(level).stream()).map(Grade::result).toList();
        Map<String, Status> endings = new LinkedHashMap<>();
        best.forEach(result -> endings.put(result.test(), result.ending()));
        Map<String, Figures> figures = best.stream().collect(Collectors.toMap(TestResult::test, TestResult::figures));
        Set<String> open =
                row.programs.stream()
                        .flatMap(program -> program.levels().stream())
                        .map(Challenge::level)
                        .filter(level -> !endings.containsKey(level) && row.problems.isEmpty())
                        .collect(Collectors.toCollection(TreeSet::new));
        return Stream.concat(best.stream(), row.problems.stream())
                .filter(result -> !result.isValid())
                .findFirst()
                .map(failure ->
                        new ClassroomTable.Person(
                                row.name,
                                endings,
                                figures,
                                failure.ending() == Status.REFUSED ? "" : failure.test(),
                                Printable.text(failure.story().getFirst()),
                                failure.store(),
                                open,
                                row.copies))
                .orElse(
                        new ClassroomTable.Person(
                                row.name,
                                endings,
                                figures,
                                "",
                                warning(card.results()),
                                Optional.empty(),
                                open,
                                row.copies));
    }

    private static String warning(List<TestResult> own) {
        return own.stream()
                .filter(result -> result.isValid() && !result.story().isEmpty())
                .findFirst()
                .map(result ->
                        "Level %s passed with a warning: %s"
                                .formatted(result.test(), Printable.text(result.story().getFirst())))
                .orElse("");
    }
}
