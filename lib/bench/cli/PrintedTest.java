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
 * Runs one test, and prints it on the console: its progress, its verdict, and for a failure the trace or the shrunk
 * scenario.
 *
 * @param whyCommand      the {@code maelstrom why} command that explains a run of this test, without a seed
 * @param expectedVerdict the verdict that the test's scenario expects; empty if there is no such scenario
 * @param isWatched       whether the test is part of a watch session, which prints its keys below the result
 */
public record PrintedTest(
        TestService service, TestSpec spec, Arguments whyCommand, Optional<String> expectedVerdict, boolean isWatched) {

    /** Receives the result before {@code --shrink} begins, because the user may not wait for shrinking to end. */
    public interface Publisher {
        void publish(TestResult result) throws IOException;
    }

    /**
     * Runs and prints the test, and returns its result.
     *
     * @param preface text that is printed once the node is built
     */
    public TestResult run(String preface, Publisher publisher) throws IOException, InterruptedException {
        Context context = service.engines().context();
        TestPrinter printer = new TestPrinter(context, preface, isWatched);
        TestResult result = printer.runAndPrint(service, spec);
        publisher.publish(result);

        if (expectedVerdict.isPresent()) {
            CounterexamplePrinter scenarioPrinter = new CounterexamplePrinter(context);
            scenarioPrinter.printExpectation(expectedVerdict.get(), result.run().orElseThrow().reason());
        }
        if (spec.asksForShrink() && !result.isValid()) {
            shrinkAndPrint(result, printer);
        } else {
            printer.printExplanation(result, whyCommand);
        }
        return result;
    }

    /** Shrinks the failing run, and prints the errors of the shrunk run, or else those of the whole run. */
    private void shrinkAndPrint(TestResult result, TestPrinter printer) throws IOException, InterruptedException {
        if (Judge.exceedsOnlyLimits(result.results())) {
            printer.printPendingErrors(); // only the whole run has a profile that explains its cost
        }

        TestPlan failingPlan = printer.plan().withOptions(result.run().orElseThrow().test());
        boolean shrunkRunFails = new PrintedInvestigation(service, failingPlan).saveScenario(result.store());
        if (!shrunkRunFails) {
            printer.printPendingErrors();
        }
        printer.printNextStep(result);
    }
}
