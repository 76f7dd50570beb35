package bench.cli;

import module java.base;
import bench.base.Context;
import bench.base.shell.Arguments;
import bench.cli.print.CounterexamplePrinter;
import bench.cli.print.TestPrinter;
import bench.run.result.Judge;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.plan.TestPlan;

/**
 * Runs one test on the console, up to the shrunk scenario or the trace of its failure.
 *
 * @param why       the command that explains a run of this test, without a seed
 * @param expected  the verdict that its scenario expects
 * @param isWatched whether it is part of a watch session
 */
public record PrintedTest(
        TestService service, TestSpec spec, Arguments why, Optional<String> expected, boolean isWatched) {

    /** Gets the result before shrinking, which somebody may not wait for. */
    public interface Publisher {
        void publish(TestResult result) throws IOException;
    }

    /** @param preface is printed once the node is built */
    public TestResult run(String preface, Publisher publisher) throws IOException, InterruptedException {
        Context context = service.engines().context();
        TestPrinter printer = new TestPrinter(context, preface, isWatched);
        TestResult result = printer.print(service, spec);
        publisher.publish(result);
        expected.ifPresent(verdict ->
                new CounterexamplePrinter(context).expectation(verdict, result.run().orElseThrow().reason()));
        if (spec.asksForShrink() && !result.isValid()) {
            if (Judge.exceedsOnlyLimits(result.results())) {
                printer.printFailure(); // only the whole run has a profile that explains its cost
            }
            TestPlan failing = printer.plan().withOptions(result.run().orElseThrow().test());
            if (!new FailingRun(service, failing).shrink(result.store().orElseThrow())) {
                printer.printFailure();
            }
            printer.printNextStep(result);
        } else {
            printer.printExplanation(result, why);
        }
        return result;
    }
}
