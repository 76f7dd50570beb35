package bench.course.grade;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.Context;
import bench.base.os.CommandLauncher;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.course.ProgressFiles;
import bench.course.discover.Submission;
import bench.course.discover.SubmissionFinder;
import bench.engine.EngineKind;
import bench.search.pool.Worker;
import bench.verify.TestService;
import bench.verify.TestSpec;

/**
 * Tests programs on their levels, for one repository or for a {@link Classroom}.
 *
 * @param settings changes each test, for example to choose its engine
 */
public record Grader(Context context, CommandLauncher launcher, UnaryOperator<TestSpec> settings) {

    /** A search uses all processors by itself. Further tests only fill the gaps, and each needs memory. */
    private static final int MAX_TESTS_AT_ONCE = 4;

    /** What a run of 200,000 operations needs, ten times those of an official one. */
    private static final long HEAP_BYTES_PER_TEST = 900_000_000;

    /** Finds and grades the programs in a folder. Runs and progress are stored there. */
    public Scorecard gradeRepository(Path top, GradeListener listener) throws IOException, InterruptedException {
        SubmissionFinder finder = finder(top);
        List<Submission> found = finder.find();
        finder.notes().forEach(listener::noted);
        require(!found.isEmpty() || !finder.hasFailedBuild(), "Found no program in " + top + " that builds");
        require(!found.isEmpty() || !finder.hasUntestedNode(), "Found no program in " + top + " that can be tested");
        require(
                !found.isEmpty(),
                "Found no program in "
                        + top
                        + " for any level. Put the level or its workload "
                        + "into the name of a program (my_broadcast.java) or of its folder (3a/main.py), or add a line such "
                        + "as: // test: -w broadcast");
        return in(context.in(top.toRealPath())).grade(new Author.User(), found, listener);
    }

    /** Grades the scripts of this project. */
    public Scorecard gradeSolutions(GradeListener listener) throws IOException {
        Path home = context.home().toRealPath();
        List<Submission> scripts = new ArrayList<>();
        Catalogue.challenges().stream()
                .collect(Collectors.groupingBy(Challenge::script))
                .forEach((script, levels) ->
                        scripts.add(
                                new Submission(
                                        script, home.resolve(script), List.of(script), levels, Optional.empty())));
        return in(context.in(home)).grade(new Author.User(), scripts, listener);
    }

    Scorecard grade(Author author, List<Submission> programs, GradeListener listener) throws IOException {
        listener.found(programs);
        ProgressFiles progress = new ProgressFiles(context.folder(), _ -> {}); // a table has no notes
        List<Grade> grades = new ArrayList<>();
        try (Worker worker = new Worker(context, launcher, Worker.Purpose.TESTS, _ -> {});
                LevelScheduler scheduler = new LevelScheduler(author instanceof Author.User ? testsAtOnce() : 1)) {
            List<SubmissionRunner> runners =
                    programs.stream().map(program -> new SubmissionRunner(this, worker, author, program)).toList();
            List<SubmissionRunner.Pending> tests =
                    Catalogue.challenges().stream()
                            .flatMap(level ->
                                    runners.stream()
                                            .filter(runner -> runner.has(level))
                                            .map(runner -> runner.schedule(level, scheduler)))
                            .toList();
            for (SubmissionRunner.Pending test : tests) {
                Grade grade = test.await(context);
                if (author instanceof Author.User && grade.result().hasBegun()) {
                    progress.update(before ->
                            before.withResult(
                                    grade.level().level(), context.shown(grade.submission().file()), grade.result()));
                }
                grades.add(grade);
                listener.graded(grade);
            }
        }
        return new Scorecard(grades);
    }

    /** Tests in real time need the machine for themselves. */
    private int testsAtOnce() {
        Challenge any = Catalogue.challenges().getFirst();
        boolean isSimulated =
                settings.apply(any.spec(any.script()))
                        .engine()
                        .map(EngineKind.SIM::equals)
                        .orElseGet(() -> !new TestService(context).engines().haveMaelstrom());
        int max = Math.min(MAX_TESTS_AT_ONCE, context.processors() + 1);
        return isSimulated ? Math.clamp(Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_TEST, 1, max) : 1;
    }

    SubmissionFinder finder(Path folder) throws IOException {
        return new SubmissionFinder(new TestService(context).engines().builder(), folder);
    }

    Grader in(Context other) {
        return new Grader(other, launcher, settings);
    }
}
