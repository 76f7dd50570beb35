package bench.verify;

import module java.base;
import bench.base.ActivityListener;
import bench.base.Context;
import bench.base.io.AtomicFile;
import bench.base.io.LenientText;
import bench.base.io.TemporaryFolder;
import bench.base.os.Children;
import bench.base.os.CommandLauncher;
import bench.base.os.ShutdownHook;
import bench.check.Status;
import bench.program.BuildMemo;
import tools.jackson.databind.json.JsonMapper;

/** One test of many, in this JVM or in a child process. It prints nothing, and an exception becomes its result. */
public record BatchTest(Context context, TestSpec spec) {

    /** The first argument of a child process. The second is the folder for {@link #serve}. */
    public static final String CHILD_ARGUMENT = "--run-spec";

    public static final Duration NO_TIMEOUT = Duration.ofDays(10_000);

    private static final String SPEC_FILE = "spec.json";
    private static final String RESULT_FILE = "result.json";

    /**
     * Runs the test in this JVM. The parameters are those of {@link TestService}.
     *
     * @throws OutOfMemoryError if any thread of the test has run out of memory
     */
    public TestResult run(BuildMemo builds, Runnable beforeRealTime) throws InterruptedException {
        Context quiet = context.with(ActivityListener.NONE);
        long begin = System.nanoTime();
        try {
            return new TestService(quiet, builds, beforeRealTime).run(spec, TestListener.NONE);
        } catch (IOException | RuntimeException | StackOverflowError e) {
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                if (cause instanceof OutOfMemoryError error) {
                    throw error;
                }
            }
            Breakdown why = Breakdown.of(e, context)
                    .orElse(new Breakdown(Status.BROKEN, "The bench itself failed: " + e));
            return unfinished(why.status(), why.message(), begin);
        } finally {
            ShutdownHook.haltIfEnding(); // a signal has killed the nodes, so the result means nothing
        }
    }

    /** Runs the test in a process of its own, which is killed after the timeout. The test must have no plan. */
    public TestResult runInChild(CommandLauncher launcher, Duration timeout) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        try (TemporaryFolder folder = TemporaryFolder.create("gossip-glomers")) {
            Path result = folder.path().resolve(RESULT_FILE);
            Path errors = folder.path().resolve("stderr");
            JsonMapper.shared().writeValue(folder.path().resolve(SPEC_FILE), spec);
            ProcessBuilder child = context.process(List.of(context.home().resolve("lib/bin/maelstrom").toString(),
                            CHILD_ARGUMENT, folder.path().toAbsolutePath().toString()))
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectError(errors.toFile());
            OptionalInt status = Children.await(launcher.start(child), timeout);
            if (Files.exists(result)) {
                return TestResult.fromJson(Files.readString(result));
            }
            return unfinished(Status.BROKEN, status.isEmpty()
                    ? "The test did not finish within " + timeout.toSeconds() + " s."
                    : "The process of the test ended early, with status %d. %s"
                            .formatted(status.getAsInt(), LenientText.read(errors)), begin);
        }
    }

    /** The child's side of {@link #runInChild}. Returns its exit status. */
    public static int serve(Context context, Path folder) throws IOException, InterruptedException {
        TestSpec spec = JsonMapper.shared().readValue(folder.resolve(SPEC_FILE), TestSpec.class);
        TestResult result = new BatchTest(context, spec).run(BuildMemo.NONE, () -> { });
        AtomicFile.write(folder.resolve(RESULT_FILE), result.toJson());
        return result.ending().status();
    }

    private TestResult unfinished(Status status, String why, long beginNanos) {
        return TestResult.unfinished(spec.name(), spec.bin(), status, why.strip(),
                Duration.ofNanos(System.nanoTime() - beginNanos));
    }
}
