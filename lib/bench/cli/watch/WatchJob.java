package bench.cli.watch;

import module java.base;
import bench.base.Context;
import bench.base.shell.Arguments;
import bench.base.term.Tty;
import bench.cli.PrintedTest;
import bench.cli.print.progress.ProgressPrinter;
import bench.search.pool.PortableOptions;
import bench.search.pool.WorkerMessage;
import bench.verify.TestEvent;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;

/**
 * A job for a worker process that tests one saved version of a program, and prints ordinary lines of output.
 *
 * @param spec     the test. Its options lack the plan of a scenario, whose values would lose their types in JSON
 * @param options  the test's complete options, in a form that survives being sent to the worker
 * @param why      the {@code maelstrom why} command that explains a run of this test, to suggest after a failure. If it
 *                 is empty, the job prints only its progress, and leaves the result to the caller
 * @param expected the verdict that the test's scenario expects, if any
 * @param window   the size of the terminal on which the output ends up; empty for a pipe or a file
 */
public record WatchJob(
        TestSpec spec,
        PortableOptions options,
        Optional<List<String>> why,
        Optional<String> expected,
        Optional<Tty.Size> window)
        implements WorkerMessage.Job {

    /** Runs the test in this JVM. */
    public TestResult run(Context context) throws IOException, InterruptedException {
        TestService service = new TestService(context);
        TestSpec completeSpec = spec.withOptions(options.options());
        if (why.isEmpty()) {
            return runWithProgressOnly(context, service, completeSpec);
        }

        boolean isWatched = true;
        PrintedTest test = new PrintedTest(service, completeSpec, new Arguments(why.get()), expected, isWatched);
        String noPreface = "";
        PrintedTest.Publisher noPublisher = _ -> {};
        return test.run(noPreface, noPublisher);
    }

    /** Runs the test with a progress line on a terminal, and silently otherwise. */
    private TestResult runWithProgressOnly(Context context, TestService service, TestSpec completeSpec)
            throws IOException, InterruptedException {
        ProgressPrinter progress = new ProgressPrinter(context);
        try {
            return service.run(completeSpec, window.isPresent() ? progress : TestListener.NONE);
        } finally {
            progress.on(new TestEvent.Idle()); // removes the progress line
        }
    }
}
