package bench.cli.watch;

import module java.base;
import bench.base.Context;
import bench.base.shell.Arguments;
import bench.cli.FailingRun;
import bench.cli.print.CounterexamplePrinter;
import bench.cli.print.TestPrinter;
import bench.search.pool.PortableOptions;
import bench.search.pool.WorkerMessage;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;

/**
 * The test of one saved version of a program.
 *
 * @param spec       the test, without its plan
 * @param why        the command that explains one of its runs; empty if the test prints nothing
 * @param expected   the verdict that its scenario expects
 * @param isTerminal whether its output ends up on a terminal
 */
public record WatchJob(TestSpec spec, PortableOptions options, Optional<List<String>> why, Optional<String> expected,
                       boolean isTerminal) implements WorkerMessage.Job {

    /** Runs the test in this JVM. */
    public TestResult run(Context context) throws IOException, InterruptedException {
        TestService service = new TestService(context);
        TestSpec test = spec.withOptions(options.options());
        if (why.isEmpty()) {
            return service.run(test, TestListener.NONE);
        }
        TestPrinter printer = new TestPrinter(context, "");
        TestResult result = printer.print(service, test);
        expected.ifPresent(verdict ->
                new CounterexamplePrinter(context).expectation(verdict, result.run().orElseThrow().reason()));
        if (test.shrinkTime().isPresent() && !result.isValid()) {
            new FailingRun(service.engines(), service.prepare(test)).shrink(result.store().orElseThrow());
        } else {
            printer.printNextStep(result, new Arguments(why.get()));
        }
        return result;
    }
}
