package bench.course.grade;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.base.os.CommandLauncher;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.course.ProgressFiles;
import bench.course.discover.Submission;
import bench.course.discover.SubmissionFinder;
import bench.course.grade.SubmissionRunner.PendingGrade;
import bench.engine.EngineKind;
import bench.search.pool.Worker;
import bench.verify.TestService;
import bench.verify.TestSpec;

/**
 * Tests one person's programs on the levels that they are written for, and collects the grades in a {@link Scorecard}.
 *
 * @param launcher starts the separate JVM in which some of the tests run
 * @param settings is applied to each test, for example to choose its engine
 */
public record Grader(Context context, CommandLauncher launcher, UnaryOperator<TestSpec> settings) {

    /**
     * The maximum number of concurrent tests. It is low because the randomized runs of one test already use all
     * processors. Additional tests only fill idle time, and each of them needs memory.
     */
    private static final int MAX_TESTS_AT_ONCE = 4;

    /** The heap needed by a run of 200,000 operations, which is ten times as many as an official run has. */
    private static final long HEAP_BYTES_PER_TEST = 900_000_000;

    /**
     * Finds and grades the programs in a repository. The runs and the user's progress are stored in that repository.
     *
     * @throws UsageException if there is no program to test
     */
    public Scorecard gradeRepository(Path top, GradeListener listener) throws IOException, InterruptedException {
        SubmissionFinder finder = newSubmissionFinder(top);
        List<Submission> programs = finder.find();
        finder.notes().forEach(listener::noted);
        if (programs.isEmpty()) {
            throw new UsageException(whyNoProgram(top, finder));
        }

        return withContext(context.in(top.toRealPath())).grade(new Author.User(), programs, listener);
    }

    private static String whyNoProgram(Path top, SubmissionFinder finder) {
        String foundNone = "Found no program in " + top;
        if (finder.hasFailedBuild()) {
            return foundNone + " that builds";
        }
        if (finder.hasUntestedNode()) {
            return foundNone + " that can be tested";
        }
        return foundNone
                + " for any level. Put the level or its workload into the name of a program (my_broadcast.java) "
                + "or of its folder (3a/main.py), or add a line such as: // test: -w broadcast";
    }

    /** Grades this project's own solutions. */
    public Scorecard gradeSolutions(GradeListener listener) throws IOException {
        Path home = context.home().toRealPath();
        Map<String, List<Challenge>> levelsByScript =
                Catalogue.challenges().stream().collect(Collectors.groupingBy(Challenge::script));

        List<Submission> solutions = new ArrayList<>();
        for (String script : levelsByScript.keySet()) {
            List<Challenge> levels = levelsByScript.get(script);
            solutions.add(new Submission(script, home.resolve(script), List.of(script), levels, Optional.empty()));
        }
        return withContext(context.in(home)).grade(new Author.User(), solutions, listener);
    }

    /** Tests each program on its levels. The listener gets the grades in the order of the levels. */
    Scorecard grade(Author author, List<Submission> programs, GradeListener listener) throws IOException {
        listener.found(programs);
        boolean isUser = author instanceof Author.User;
        Consumer<String> ignoreFileProblems = _ -> {}; // the table of grades has no place to show them
        ProgressFiles progress = new ProgressFiles(context.folder(), ignoreFileProblems);

        List<Grade> grades = new ArrayList<>();
        try (Worker worker = new Worker(context, launcher, Worker.Purpose.TESTS, _ -> {});
                LevelScheduler scheduler = new LevelScheduler(isUser ? testsAtOnce() : 1)) {
            List<SubmissionRunner> runners =
                    programs.stream().map(program -> new SubmissionRunner(this, worker, author, program)).toList();

            for (PendingGrade pending : scheduleTests(runners, scheduler)) {
                Grade grade = pending.await(context);
                if (isUser && grade.result().hasBegun()) {
                    recordProgress(progress, grade);
                }
                grades.add(grade);
                listener.graded(grade);
            }
        }
        return new Scorecard(grades);
    }

    /** Schedules the tests of all programs, level by level, and returns their grades in that order. */
    private static List<PendingGrade> scheduleTests(List<SubmissionRunner> runners, LevelScheduler scheduler) {
        List<PendingGrade> pending = new ArrayList<>();
        for (Challenge level : Catalogue.challenges()) {
            for (SubmissionRunner runner : runners) {
                if (runner.hasLevel(level)) {
                    pending.add(runner.schedule(level, scheduler));
                }
            }
        }
        return pending;
    }

    private void recordProgress(ProgressFiles progress, Grade grade) {
        Path program = context.shown(grade.submission().file());
        progress.update(before -> before.withResult(grade.level().level(), program, grade.result()));
    }

    /** Returns how many tests may run at the same time, given the engine, the processors and the heap. */
    private int testsAtOnce() {
        if (!usesSimulator()) {
            return 1; // a test in real time needs the machine for itself
        }
        long allowedByHeap = Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_TEST;
        int allowedByProcessors = Math.min(MAX_TESTS_AT_ONCE, context.processors() + 1);
        return Math.clamp(allowedByHeap, 1, allowedByProcessors);
    }

    /** Whether the settings choose the simulator, or choose no engine while upstream Maelstrom is not installed. */
    private boolean usesSimulator() {
        Challenge anyLevel = Catalogue.challenges().getFirst();
        Optional<EngineKind> chosenEngine = settings.apply(anyLevel.spec(anyLevel.script())).engine();
        if (chosenEngine.isPresent()) {
            return chosenEngine.get() == EngineKind.SIM;
        }
        return !new TestService(context).engines().haveMaelstrom();
    }

    SubmissionFinder newSubmissionFinder(Path folder) throws IOException {
        return new SubmissionFinder(new TestService(context).engines().builder(), folder);
    }

    Grader withContext(Context other) {
        return new Grader(other, launcher, settings);
    }
}
