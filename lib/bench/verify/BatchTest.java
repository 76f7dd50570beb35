package bench.verify;

import module java.base;
import bench.base.ActivityListener;
import bench.base.Context;
import bench.base.TimeAndChance.Stopwatch;
import bench.base.os.ShutdownHook;
import bench.check.Status;
import bench.program.BuildMemo;
import bench.search.pool.Worker;
import bench.search.pool.WorkerMessage;

/**
 * A test that runs unattended as one of many, for example when all programs of a class are graded. It prints nothing,
 * and turns an exception into a result, so that the other tests can go on.
 */
public record BatchTest(TestSpec spec) implements WorkerMessage.Job {

    /**
     * Runs the test in this JVM.
     *
     * @param builds         remembers the programs that earlier tests have built
     * @param beforeRealTime is called before the test falls back to real time, where other work would disturb it
     * @throws OutOfMemoryError if any thread of the test has run out of memory
     */
    public TestResult run(Context context, BuildMemo builds, Runnable beforeRealTime) throws InterruptedException {
        Context silent = context.with(ActivityListener.NONE);
        Stopwatch stopwatch = context.timeAndChance().startStopwatch();
        try {
            return new TestService(silent, builds, beforeRealTime).run(spec, TestListener.NONE);
        } catch (IOException | RuntimeException | StackOverflowError e) {
            rethrowIfOutOfMemory(e);
            UserFacingError benchBug = new UserFacingError(Status.BROKEN, "The bench itself failed: " + e);
            UserFacingError error = UserFacingError.of(e, context).orElse(benchBug);
            return unfinished(error.status(), error.message(), stopwatch.elapsed());
        } finally {
            ShutdownHook.haltIfEnding(); // if a signal has killed the nodes, the result means nothing
        }
    }

    /** Throws the {@link OutOfMemoryError} among the causes of an exception, if there is one. */
    private static void rethrowIfOutOfMemory(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof OutOfMemoryError error) {
                throw error;
            }
        }
    }

    /** Runs the test in a worker process, which is killed after the timeout. The test must not be a scenario. */
    public TestResult runIn(Worker worker, Duration timeout) throws IOException, InterruptedException {
        Stopwatch stopwatch = worker.context().timeAndChance().startStopwatch();
        try {
            return TestResult.fromJson(worker.run(this, timeout));
        } catch (Worker.JobException e) {
            return unfinished(e.status, e.getMessage(), stopwatch.elapsed());
        } catch (Worker.ExitException e) {
            return unfinished(Status.BROKEN, e.getMessage() + " " + e.lastLine, stopwatch.elapsed());
        }
    }

    private TestResult unfinished(Status status, String reason, Duration elapsed) {
        return TestResult.unfinished(spec.name(), spec.bin(), status, reason.strip(), elapsed);
    }
}
