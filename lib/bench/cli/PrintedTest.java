package bench.cli;

import module java.base;
import bench.base.Context;
import bench.base.term.TerminalStream;
import bench.cli.print.Page;
import bench.cli.print.ResultPage;
import bench.cli.print.progress.TestMonitor;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.TestState;
import bench.verify.plan.TestPlan;

/**
 * Runs one test, and prints it on the console: its progress, its verdict, and for a failure the trace or the shrunk
 * scenario.
 */
public record PrintedTest(TestService service, TestSpec spec, ResultPage.Invocation invocation) {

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
        TestState test;
        try (TestMonitor monitor = TestMonitor.onConsole(context, preface)) {
            test = service.runToEnd(spec, monitor);
        }

        ResultPage page = ResultPage.of(context, test, invocation);
        page.summary().print(context.out());
        publisher.publish(test.result());

        if (spec.asksForShrink() && !test.result().isValid()) {
            shrinkAndPrint(test, page.explanation().unabridged());
        } else {
            page.explanation().then(page.commands()).print(context.out());
        }
        page.nextStep().print(context.out());
        return test.result();
    }

    /** Shrinks the failing run, and prints the errors of the shrunk run, or else those of the whole run. */
    private void shrinkAndPrint(TestState test, Page errorsOfWholeRun) throws IOException, InterruptedException {
        TerminalStream out = service.engines().context().out();
        TestResult result = test.result();
        if (result.exceedsOnlyLimits()) {
            errorsOfWholeRun.print(out); // only the whole run has a profile that explains its cost
        }

        TestPlan failingPlan = test.plan().withOptions(result.run().orElseThrow().test());
        boolean shrunkRunFails = new PrintedInvestigation(service, failingPlan).saveScenario(result.store());
        if (!shrunkRunFails && !result.exceedsOnlyLimits()) {
            errorsOfWholeRun.print(out);
        }
    }
}
