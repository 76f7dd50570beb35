package bench.course.grade;

import module java.base;
import bench.base.ActivityListener;
import bench.base.Context;
import bench.base.io.LenientText;
import bench.base.os.BackgroundTask;
import bench.check.Status;
import bench.course.Catalogue.Challenge;
import bench.course.LevelHeader;
import bench.course.discover.Submission;
import bench.engine.sim.ShellScripts;
import bench.node.go.GoPatchException;
import bench.node.go.PatchedGoBuild;
import bench.program.BinParser;
import bench.program.BuildException;
import bench.program.BuildMemo;
import bench.program.Cache;
import bench.program.Program;
import bench.program.discover.NodeRecognizer;
import bench.program.go.GoSideEffects;
import bench.program.java.JavaCommand;
import bench.report.ClassroomTable;
import bench.run.TestOptions;
import bench.search.pool.Worker;
import bench.verify.BatchTest;
import bench.verify.FailureMemory;
import bench.verify.TestResult;
import bench.verify.TestSpec;
import bench.verify.TestSpec.Policy;

/**
 * Schedules and runs the tests of one program, one for each of its levels.
 *
 * <p>It skips a test whose result is already known: when an earlier level has the same test, when the program is an
 * untouched starter, or when it has been refused, which means that it cannot be built or started.
 */
final class SubmissionRunner {

    /** The seed for all students of a class, so that they get the same runs. */
    private static final long CLASS_SEED = 1;

    private final Grader grader;
    private final Worker worker;
    private final Context context;
    private final Author author;
    private final Submission submission;

    /** The program's name in results. For a student, it begins with the student's name. */
    private final String programName;

    /** Lets all tests of this program share one build. */
    private final BuildMemo builds = BuildMemo.ofFixedSources();

    /** The first level that was scheduled with each distinct test. */
    private final Map<TestKey, PendingGrade> scheduled = new HashMap<>();

    /** The result of {@link #isKnownSideEffectFree}; null before its first call. Guarded by this object's lock. */
    private Boolean isSideEffectFree;

    /**
     * The result that says why the program gets no test: it is refused, or an untouched starter. Unlike a timeout or a
     * crash, that holds at all levels. One test may set it, and later tests read it on other threads.
     */
    private volatile Optional<TestResult> resultOfAllLevels;

    /** Equal for two levels whose tests of this program are the same, as those of 5b and 5c usually are. */
    private record TestKey(TestOptions options, LevelHeader header) {}

    /**
     * A {@link Grade} whose test may still be running.
     *
     * @param testedLevel the level whose test is run: this level, or an earlier one with the same test
     */
    record PendingGrade(Challenge level, Submission submission, Challenge testedLevel, Future<TestResult> test) {

        /** Waits for the test to end. */
        Grade await(Context context) throws IOException {
            try (var _ = context.activities().begin("testing level " + level.level())) {
                TestResult result = BackgroundTask.await(test);
                TestResult forThisLevel = testedLevel.equals(level) ? result : result.reusedFor(level.level());
                return new Grade(level, submission, testedLevel, forThisLevel);
            }
        }
    }

    SubmissionRunner(Grader grader, Worker worker, Author author, Submission submission) {
        this.grader = grader;
        this.worker = worker;
        this.context = grader.context();
        this.author = author;
        this.submission = submission;

        String prefix = author instanceof Author.Student student ? student.name() + "/" : "";
        this.programName = prefix + submission.shown();
        this.resultOfAllLevels = resultWithoutTest();
    }

    /** Returns the program's result if the search for programs has settled it. A starter would fail every test. */
    private Optional<TestResult> resultWithoutTest() {
        if (submission.isUntouchedStarter()) {
            return Optional.of(unfinished(Status.INVALID, ClassroomTable.NOT_STARTED + ": the starter is unchanged"));
        }
        return submission.refusal().map(reason -> unfinished(Status.REFUSED, reason));
    }

    private TestResult unfinished(Status ending, String reason) {
        String noLevelYet = "";
        return TestResult.unfinished(noLevelYet, programName, ending, reason, Duration.ZERO);
    }

    boolean hasLevel(Challenge level) {
        return submission.levels().contains(level);
    }

    /**
     * Schedules the test of a level. If an earlier level has the same test, its result is reused, unless this level has
     * a remembered failure to replay.
     */
    PendingGrade schedule(Challenge level, LevelScheduler scheduler) {
        try {
            TestKey key = new TestKey(level.test().identity(), level.headerOf(submission.file()));
            PendingGrade earlier = scheduled.get(key);
            if (earlier != null && !FailureMemory.hasSavedFailure(context.absoluteFolder(), level.level())) {
                return new PendingGrade(level, submission, earlier.level, earlier.test);
            }

            TestSpec spec = key.header().addTo(specFor(level));
            PendingGrade pending = new PendingGrade(level, submission, level, scheduler.submit(new LevelTest(spec)));
            scheduled.putIfAbsent(key, pending);
            return pending;
        } catch (IOException | BuildException | LenientText.Unreadable e) {
            TestResult refused = TestResult.refused(level.level(), programName, e);
            return new PendingGrade(level, submission, level, CompletableFuture.completedFuture(refused));
        }
    }

    private TestSpec specFor(Challenge level) throws IOException {
        TestSpec spec =
                switch (author) {
                    case Author.User _ -> {
                        String bin = submission.binRelativeTo(context.folder());
                        long seed = context.timeAndChance().newSeed();
                        yield level.spec(bin).withSeed(seed).with(Policy.THOROUGH);
                    }
                    case Author.Student _ -> level.spec(submission.bin()).withSeed(CLASS_SEED).with(Policy.STATELESS);
                };
        return grader.settings().apply(spec);
    }

    /** The test of this program at one level, in the form that the scheduler runs. */
    private final class LevelTest implements LevelScheduler.Test {

        private final TestSpec spec;

        LevelTest(TestSpec spec) {
            this.spec = spec;
        }

        @Override
        public boolean isIsolated() throws IOException {
            return resultOfAllLevels.isEmpty() && isKnownSideEffectFree(spec.bin());
        }

        @Override
        public TestResult run(Runnable becomeAlone) throws IOException, InterruptedException {
            if (resultOfAllLevels.isPresent()) {
                return resultOfAllLevels.get().reusedFor(spec.name());
            }

            TestResult result = execute(new BatchTest(spec), becomeAlone).renamed(spec.name(), programName);
            if (result.ending() == Status.REFUSED && !result.hasBegun()) {
                resultOfAllLevels = Optional.of(result);
            }
            return result;
        }
    }

    /**
     * Runs a test in this JVM if that is safe, and otherwise in the worker's JVM.
     *
     * @param becomeAlone waits until this test has the machine for itself
     */
    private TestResult execute(BatchTest test, Runnable becomeAlone) throws IOException, InterruptedException {
        if (author instanceof Author.Student student) {
            return student.folder().runTestCached(submission, test, worker, student.timeout());
        }

        // A Java program may be simulated in-process, and could then break the JVM that runs the scorecard.
        if (!mayBeJava(submission.file())) {
            try {
                return test.run(context, builds, becomeAlone);
            } catch (OutOfMemoryError e) {
                // The test is repeated below, where it has a heap of its own.
            }
        }
        becomeAlone.run();
        return test.runIn(worker, Worker.NO_TIMEOUT);
    }

    /** Whether a file is a Java program, or a launcher that may start one. */
    private boolean mayBeJava(Path file) throws IOException {
        return file.toString().matches(".*\\.(java|jar)")
                || JavaCommand.isJava(file)
                || NodeRecognizer.isGradleLauncher(file)
                || ShellScripts.mayStartJava(List.of(file.toString()), context.absoluteFolder());
    }

    /** Whether the program is known to have no side effects. The first call may build the program. */
    private synchronized boolean isKnownSideEffectFree(String bin) throws IOException {
        if (isSideEffectFree == null) {
            isSideEffectFree = isGoWithoutSideEffects(bin);
        }
        return isSideEffectFree;
    }

    /**
     * Whether this is a Go program whose binary has no code for files, ports or child processes. Other languages cannot
     * be inspected in this way. The program is built for the inspection, and its tests reuse that build.
     */
    private boolean isGoWithoutSideEffects(String bin) throws IOException {
        Context quiet = context.with(ActivityListener.NONE);
        Cache cache = Cache.at(context.installation().cache(), context.activities()).with(builds);
        try {
            if (!(BinParser.parse(bin, quiet) instanceof Program.GoPackage source)) {
                return false;
            }
            Path binary = PatchedGoBuild.onPath(quiet, cache).build(source);
            return !GoSideEffects.mayOccurIn(binary);
        } catch (BuildException | GoPatchException e) {
            return false; // the program's test reports the reason
        }
    }
}
