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

/** Runs the tests of a session in a {@link Worker}, so that no version of a script can disturb the next. */
public final class WatchRunner implements AutoCloseable {

    private final Context context;
    private final Worker worker;
    private final Map<Solution, ReferenceJob.Result> references = new ConcurrentHashMap<>();

    public WatchRunner(Context context, CommandLauncher launcher) {
        this.context = context;
        this.worker =
                new Worker(
                        context,
                        launcher,
                        Worker.Purpose.WATCH,
                        output -> (output.isStderr() ? context.err() : context.out()).writeBytes(output.bytes()));
    }

    /** The parameters are those of {@link WatchJob}. Under a debugger, the test stays in the JVM that it can stop. */
    public TestResult run(TestSpec spec, Optional<Arguments> why, Optional<String> expected)
            throws IOException, InterruptedException {
        PortableOptions options = PortableOptions.of(spec.options());
        WatchJob job =
                new WatchJob(
                        spec.withOptions(options.withoutPlan()),
                        options,
                        why.map(Arguments::all),
                        expected,
                        Optional.of(context.out())
                                .filter(TerminalStream::isTerminal)
                                .map(out -> new Tty.Size(out.rows(), out.columns())));
        return context.isDebugged() ? job.run(context) : TestResult.fromJson(worker.run(job, Worker.NO_TIMEOUT));
    }

    /** @param updates gets those of the job, on any thread */
    TestResult run(ScreenJob job, Consumer<WorkerMessage.Update> updates) throws IOException, InterruptedException {
        worker.onUpdate(updates);
        return context.isDebugged()
                ? job.run(context, updates)
                : TestResult.fromJson(worker.run(job, Worker.NO_TIMEOUT));
    }

    /** Runs one of our solutions, unless this session has done so. */
    ReferenceJob.Result measure(Solution solution) throws IOException, InterruptedException {
        if (!references.containsKey(solution)) {
            ReferenceJob job = new ReferenceJob(solution);
            String json = context.isDebugged() ? job.run(context) : worker.run(job, Worker.NO_TIMEOUT);
            references.put(solution, ReferenceJob.Result.fromJson(json));
        }
        return references.get(solution);
    }

    @Override
    public void close() {
        worker.close();
    }
}
