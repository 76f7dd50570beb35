package bench.verify;

import module java.base;
import bench.base.ActivityListener;
import bench.base.Context;
import bench.base.os.ShutdownHook;
import bench.check.Status;
import bench.program.BuildMemo;
import bench.search.pool.Worker;
import bench.search.pool.WorkerMessage;

/** One test of many, in this JVM or in a worker. It prints nothing, and an exception becomes its result. */
public record BatchTest(TestSpec spec) implements WorkerMessage.Job {

    /**
     * Runs the test in this JVM. The parameters are those of {@link TestService}.
     *
     * @throws OutOfMemoryError if any thread of the test has run out of memory
     */
    public TestResult run(Context context, BuildMemo builds, Runnable beforeRealTime) throws InterruptedException {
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
            UserFacingError why =
                    UserFacingError.of(e, context)
                            .orElse(new UserFacingError(Status.BROKEN, "The bench itself failed: " + e));
            return unfinished(why.status(), why.message(), begin);
        } finally {
            ShutdownHook.haltIfEnding(); // a signal has killed the nodes, so the result means nothing
        }
    }

    /** Runs the test in a worker, whose process is killed after the timeout. The test must have no plan. */
    public TestResult runIn(Worker worker, Duration timeout) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        try {
            return TestResult.fromJson(worker.run(this, timeout));
        } catch (Worker.JobException e) {
            return unfinished(e.status, e.getMessage(), begin);
        } catch (Worker.ExitException e) {
            return unfinished(Status.BROKEN, e.getMessage() + " " + e.lastLine, begin);
        }
    }

    private TestResult unfinished(Status status, String why, long beginNanos) {
        return TestResult.unfinished(
                spec.name(), spec.bin(), status, why.strip(), Duration.ofNanos(System.nanoTime() - beginNanos));
    }
}
