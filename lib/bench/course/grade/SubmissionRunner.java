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
import bench.run.TestOptions;
import bench.search.pool.Worker;
import bench.verify.BatchTest;
import bench.verify.FailureMemory;
import bench.verify.TestResult;
import bench.verify.TestSpec;
import bench.verify.TestSpec.Policy;

/** Runs the tests of one program, and leaves out those whose result is known. */
final class SubmissionRunner {

    private static final long CLASS_SEED = 1;

    private final Grader grader;
    private final Worker worker;
    private final Context context;
    private final Author author;
    private final Submission submission;
    private final String name;
    private final BuildMemo builds = BuildMemo.ofFixedSources();
    private final Map<TestKey, Pending> byOptions = new HashMap<>();
    private Boolean isIsolated;

    /** Why the program cannot be built or started. That holds at all levels, which a timeout or a crash does not. */
    private volatile Optional<TestResult> refusal;

    /** A {@link Grade} whose test may still be running. */
    record Pending(Challenge level, Submission submission, Challenge tested, Future<TestResult> test) {

        Grade await(Context context) throws IOException {
            try (var _ = context.activities().begin("testing level " + level.level())) {
                TestResult result = BackgroundTask.await(test);
                return new Grade(level, submission, tested, tested.equals(level) ? result : result.as(level.level()));
            }
        }
    }

    SubmissionRunner(Grader grader, Worker worker, Author author, Submission submission) {
        this.grader = grader;
        this.worker = worker;
        this.context = grader.context();
        this.author = author;
        this.submission = submission;
        this.name = (author instanceof Author.Student student ? student.name() + "/" : "") + submission.shown();
        this.refusal =
                submission.refusal().map(why -> TestResult.unfinished("", name, Status.REFUSED, why, Duration.ZERO));
    }

    boolean has(Challenge level) {
        return submission.levels().contains(level);
    }

    /** Levels with the same options share one test, unless the later one has a failure to replay. */
    Pending schedule(Challenge level, LevelScheduler scheduler) {
        try {
            TestKey key = new TestKey(level.test().identity(), level.headerOf(submission.file()));
            Pending same = byOptions.get(key);
            if (same != null && !FailureMemory.hasAny(context.absoluteFolder(), level.level())) {
                return new Pending(level, submission, same.level, same.test);
            }
            Pending own =
                    new Pending(
                            level, submission, level, scheduler.submit(new LevelTest(key.header().addTo(spec(level)))));
            byOptions.putIfAbsent(key, own);
            return own;
        } catch (IOException | BuildException | LenientText.Unreadable e) {
            return new Pending(
                    level,
                    submission,
                    level,
                    CompletableFuture.completedFuture(TestResult.refused(level.level(), name, e)));
        }
    }

    private TestSpec spec(Challenge level) throws IOException {
        TestSpec spec =
                switch (author) {
                    case Author.User _ -> level.spec(submission.binIn(context.folder()));
                    case Author.Student _ -> level.spec(submission.bin()).withSeed(CLASS_SEED).with(Policy.STATELESS);
                };
        return grader.settings().apply(spec.thorough());
    }

    private record TestKey(TestOptions options, LevelHeader header) {}

    private final class LevelTest implements LevelScheduler.Test {

        private final TestSpec spec;

        LevelTest(TestSpec spec) {
            this.spec = spec;
        }

        @Override
        public boolean isIsolated() throws IOException {
            return refusal.isEmpty() && hasNoSideEffects(spec.bin());
        }

        @Override
        public TestResult run(Runnable becomeAlone) throws IOException, InterruptedException {
            if (refusal.isPresent()) {
                return refusal.get().as(spec.name());
            }
            TestResult result = execute(new BatchTest(spec), becomeAlone).named(spec.name(), name);
            if (result.ending() == Status.REFUSED && !result.hasBegun()) {
                refusal = Optional.of(result);
            }
            return result;
        }
    }

    private TestResult execute(BatchTest test, Runnable becomeAlone) throws IOException, InterruptedException {
        if (author instanceof Author.Student student) {
            return student.folder().test(submission, test, worker, student.timeout());
        }
        Path file = submission.file();
        boolean isJava =
                file.toString().matches(".*\\.(java|jar)")
                        || JavaCommand.isJava(file)
                        || NodeRecognizer.isGradleLauncher(file)
                        || ShellScripts.mayStartJava(List.of(file.toString()), context.absoluteFolder());
        if (!isJava) { // a Java program could break the JVM that simulates it
            try {
                return test.run(context, builds, becomeAlone);
            } catch (OutOfMemoryError e) {
                // The test runs again, with a heap of its own.
            }
        }
        becomeAlone.run();
        return test.runIn(worker, Worker.NO_TIMEOUT);
    }

    /** Only a Go binary shows that it cannot reach files or ports. The tests use the same build. */
    private synchronized boolean hasNoSideEffects(String bin) throws IOException {
        if (isIsolated == null) {
            Context quiet = context.with(ActivityListener.NONE);
            Cache cache = Cache.at(context.installation().cache(), context.activities()).with(builds);
            try {
                isIsolated =
                        BinParser.parse(bin, quiet) instanceof Program.GoPackage source
                                && !GoSideEffects.arePossible(PatchedGoBuild.onPath(quiet, cache).build(source));
            } catch (BuildException | GoPatchException e) {
                isIsolated = false; // its test reports the reason
            }
        }
        return isIsolated;
    }
}
