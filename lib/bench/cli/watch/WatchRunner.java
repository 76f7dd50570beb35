package bench.cli.watch;

import module java.base;
import bench.base.Context;
import bench.base.os.CommandLauncher;
import bench.base.shell.Arguments;
import bench.base.term.TerminalStream;
import bench.base.term.Tty;
import bench.course.Solution;
import bench.search.pool.PortableOptions;
import bench.search.pool.Worker;
import bench.search.pool.WorkerMessage;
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

    /** The results of this project's solutions that have been run in this session. */
    private final Map<Solution, TestResult> referenceResults = new ConcurrentHashMap<>();

    public WatchRunner(Context context, CommandLauncher launcher) {
        this.context = context;
        this.worker = new Worker(context, launcher, Worker.Purpose.WATCH, output -> forward(output, context));
    }

    /** Copies what the worker has printed to this command's own stdout or stderr. */
    private static void forward(WorkerMessage.Output output, Context context) {
        TerminalStream stream = output.isStderr() ? context.err() : context.out();
        stream.writeBytes(output.bytes());
    }

    /**
     * Runs a test that prints ordinary lines of output.
     *
     * @param whyCommand      the command that explains a run of this test; empty to print only the test's progress
     * @param expectedVerdict the verdict that the test's scenario expects, if any
     */
    public TestResult run(TestSpec spec, Optional<Arguments> whyCommand, Optional<String> expectedVerdict)
            throws IOException, InterruptedException {
        PortableOptions options = PortableOptions.of(spec.options());
        TestSpec portableSpec = spec.withOptions(options.withoutPlan());
        WatchJob job =
                new WatchJob(portableSpec, options, whyCommand.map(Arguments::all), expectedVerdict, windowSize());
        return context.isDebugged() ? job.run(context) : runInWorker(job);
    }

    /** Runs a test that prints its progress, its result, and the explanation of a failure. */
    TestResult runWithDetails(TestSpec spec, Arguments whyCommand) throws IOException, InterruptedException {
        return run(spec, Optional.of(whyCommand), Optional.empty());
    }

    /** Runs a test that prints only its progress. */
    TestResult runWithProgressOnly(TestSpec spec) throws IOException, InterruptedException {
        return run(spec, Optional.empty(), Optional.empty());
    }

    /**
     * Runs a test that prints nothing, and leaves its output to a view.
     *
     * @param updates receives the job's updates, on any thread
     */
    TestResult run(ScreenJob job, Consumer<WorkerMessage.Update> updates) throws IOException, InterruptedException {
        worker.onUpdate(updates);
        return context.isDebugged() ? job.run(context, updates) : runInWorker(job);
    }

    /** Returns the result of one of this project's solutions. Each solution is run only once in a session. */
    TestResult measureSolution(Solution solution) throws IOException, InterruptedException {
        if (!referenceResults.containsKey(solution)) {
            ReferenceJob job = new ReferenceJob(solution);
            String json = context.isDebugged() ? job.run(context) : worker.run(job, Worker.NO_TIMEOUT);
            referenceResults.put(solution, TestResult.fromJson(json));
        }
        return referenceResults.get(solution);
    }

    private TestResult runInWorker(WorkerMessage.Job job) throws IOException, InterruptedException {
        return TestResult.fromJson(worker.run(job, Worker.NO_TIMEOUT));
    }

    /** Returns the size of the terminal, or empty if the output goes to a pipe or a file. */
    private Optional<Tty.Size> windowSize() {
        TerminalStream out = context.out();
        return out.isTerminal() ? Optional.of(new Tty.Size(out.rows(), out.columns())) : Optional.empty();
    }

    @Override
    public void close() {
        worker.close();
    }
}
