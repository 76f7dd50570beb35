package bench.cli.watch;

import module java.base;
import bench.base.ActivityListener;
import bench.base.Context;
import bench.base.os.CommandLauncher;
import bench.base.term.TerminalStream;
import bench.cli.print.ResultPage;
import bench.cli.print.progress.TestUpdate;
import bench.course.ReferenceRun;
import bench.course.Solution;
import bench.search.pool.Worker;
import bench.search.pool.WorkerMessage;
import bench.search.pool.WorkerMessage.Channel;
import bench.verify.TestResult;
import bench.verify.TestSpec;

/**
 * Runs the tests of a watch session in a {@link Worker}, which is a separate JVM, so that one version of the user's
 * script cannot disturb the test of the next.
 *
 * <p>Under a debugger, the tests run in this JVM instead, because that is the one that the debugger is attached to.
 */
public final class WatchRunner implements AutoCloseable {

    private final Context context;
    private final Worker worker;

    public WatchRunner(Context context, CommandLauncher launcher) {
        this.context = context;
        this.worker = new Worker(context, launcher, Worker.Purpose.WATCH, output -> forward(output, context));
    }

    /** Copies what the worker has printed to this command's own stdout or stderr. */
    private static void forward(WorkerMessage.Output output, Context context) {
        TerminalStream stream = output.channel() == Channel.STDERR ? context.err() : context.out();
        stream.writeBytes(output.bytes());
    }

    /**
     * Runs a test, which prints nothing but the logs that the user has asked for.
     *
     * @param updates receives the test's updates, on any thread
     */
    public FinishedTest run(TestSpec spec, ResultPage.Invocation invocation, Consumer<TestUpdate> updates)
            throws IOException, InterruptedException {
        WatchJob job = WatchJob.of(spec, invocation);
        if (context.isDebugged()) {
            return job.run(context, updates);
        }
        worker.onUpdate(update -> updates.accept((TestUpdate) update));
        return FinishedTest.fromJson(worker.run(job, Worker.NO_TIMEOUT));
    }

    /** Starts the worker, which then warms up for a level until it gets a test. */
    Void prepareFor(String level) throws IOException, InterruptedException {
        if (!context.isDebugged()) {
            worker.run(new WarmUp.ForLevel(level), Worker.NO_TIMEOUT);
        }
        return null;
    }

    /** Runs one of this project's solutions, and returns its result. */
    TestResult measureSolution(Solution solution) throws IOException, InterruptedException {
        ReferenceRun job = new ReferenceRun(solution);
        if (context.isDebugged()) {
            return job.run(context.with(ActivityListener.NONE));
        }
        return TestResult.fromJson(worker.run(job, Worker.NO_TIMEOUT));
    }

    @Override
    public void close() {
        worker.close();
    }
}
