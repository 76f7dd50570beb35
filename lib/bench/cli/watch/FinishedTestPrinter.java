package bench.cli.watch;

import module java.base;
import bench.base.term.TerminalStream;
import bench.cli.print.FailurePrinter;
import bench.cli.print.FindingPrinter;
import bench.cli.print.FindingPrinter.Medium;
import bench.cli.print.FindingPrinter.Printed;
import bench.cli.watch.ScreenJob.FinishedTest;
import bench.report.explain.trace.print.ExplanationLayout;
import bench.verify.TestResult;

/** Prints a {@link FinishedTest}: in brief after a save, or with all details if the user presses a key for them. */
record FinishedTestPrinter(TerminalStream out, Medium medium) {

    /**
     * Prints the headline, the trace and the code of a failure. Its metrics, and how they have changed, are printed
     * only if it has missed a limit.
     *
     * @param previous the result of the test before it; empty if there was none at this level
     */
    Printed printBriefFailure(FinishedTest test, TestResult result, Optional<TestResult> previous) {
        Printed explanation = FindingPrinter.brief(out, medium).print(test.findings());
        printText(test.briefText());
        if (FailurePrinter.hasMissedLimit(result)) {
            previous.ifPresent(before -> ChangePrinter.printMetrics(out, before, result));
        }
        return explanation;
    }

    /** Names the key for all steps, if a failure was printed without some of its steps or without its code. */
    void offerAllSteps(Printed failure) {
        if (failure.layout().filter(ExplanationLayout::isAbridged).isPresent()) {
            out.println("Press w for all steps, with their code.");
        }
    }

    /** Prints all findings and the whole output of a test. A long trace is abridged. */
    void printDetails(FinishedTest test) {
        new FindingPrinter(out, medium).print(test.findings());
        printText(test.text());
    }

    /** Prints all findings and the whole output of a test, with every step of the trace. */
    void printDetailsWithAllSteps(FinishedTest test) {
        new FindingPrinter(out, medium).printWithFullTrace(test.findings());
        printText(test.text());
    }

    /** Prints a text from the worker, which has no colours, and colours the lines that mark a failure. */
    void printText(String text) {
        text.lines().forEach(line -> out.println(line.startsWith("✗") ? out.bad(line) : line));
    }
}
