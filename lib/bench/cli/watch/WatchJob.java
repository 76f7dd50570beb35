package bench.cli.watch;

import module java.base;
import bench.base.Context;
import bench.base.shell.Arguments;
import bench.base.term.Tty;
import bench.cli.PrintedTest;
import bench.cli.print.ProgressPrinter;
import bench.search.pool.PortableOptions;
import bench.search.pool.WorkerMessage;
import bench.verify.TestEvent;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;

/**
 * The test of one saved version of a program.
 *
 * @param spec       the test, without its plan
 * @param why        the command that explains one of its runs; empty if the test shows only its progress
 * @param expected   the verdict that its scenario expects
 * @param window     the terminal on which its output ends up, if any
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
        TestSpec test = spec.withOptions(options.options());
        if (why.isEmpty()) {
            ProgressPrinter progress = new ProgressPrinter(context);
            try {
                return service.run(test, window.isPresent() ? progress : TestListener.NONE);
            } finally {
                progress.on(new TestEvent.Idle());
            }
        }
        return new PrintedTest(service, test, new Arguments(why.get()), expected, true).run("", _ -> {});
    }
}
