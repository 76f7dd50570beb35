package bench.cli.watch;

import module java.base;
import bench.base.Context;
import bench.base.term.TerminalStream;
import bench.base.term.Tty;
import bench.cli.print.FailurePrinter;
import bench.cli.print.FindingPrinter;
import bench.cli.print.FindingPrinter.Medium;
import bench.cli.print.FindingPrinter.Printed;
import bench.cli.print.TestPrinter;
import bench.finding.Finding;
import bench.report.explain.Explanations;
import bench.search.pool.WorkerMessage;
import bench.verify.TestEvent;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;

/**
 * A job for a worker process that tests one saved version of a program, for the full-screen {@link ScreenView}.
 *
 * <p>The job prints nothing. It sends updates while it runs, and sends the explanation of a failure as data, so that
 * the view can lay it out again when the terminal is resized.
 *
 * @param window the size of the terminal, to which the job wraps the parts that it sends as text
 */
public record ScreenJob(TestSpec spec, Tty.Size window) implements WorkerMessage.Job {

    /** A line for the status bar: what the test has found so far, and what it is doing now. */
    public record Status(String text) implements WorkerMessage.Update {}

    /** The explanation of an exceeded limit on messages or latency. It is shown while the search goes on. */
    public record OverLimit(String text) implements WorkerMessage.Update {}

    /**
     * The last update, with everything that there is to show of the finished test.
     *
     * @param findings          the findings that the view lays out for its current width
     * @param text              the output to show below the findings
     * @param bytesPerOperation the size of the messages between nodes in the official run; 0 if there was no such run
     */
    public record Account(Explanations findings, String text, double bytesPerOperation)
            implements WorkerMessage.Update {}

    /** Runs the test in this JVM. */
    public TestResult run(Context context, Consumer<WorkerMessage.Update> updates)
            throws IOException, InterruptedException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        Context capturing = context.withStdoutAndStderr(pipeStream(output));
        String noPreface = "";
        boolean isWatched = true;
        TestPrinter testPrinter = new TestPrinter(capturing, noPreface, isWatched);
        ScreenStatusReporter reporter = new ScreenStatusReporter(updates, this::wrappingStream);

        TestListener listener =
                event -> {
                    reporter.on(event);
                    if (!(event instanceof TestEvent.Progress)) { // the status bar shows the progress
                        testPrinter.on(event);
                    }
                };
        TestResult result = new TestService(capturing.with(reporter)).run(spec, listener);

        Explanations findingsForView = Explanations.NONE;
        if (FailurePrinter.canExplain(result)) {
            output.reset(); // the failure replaces the output of the runs that led to it
            Context wrapping = context.withStdoutAndStderr(wrappingStream(output));
            FailurePrinter failure = new FailurePrinter(wrapping, testPrinter.plan().spec(), result);
            printFailure(failure, result, wrapping.out());
            if (failure.isExplainedByFindingsAlone()) {
                findingsForView = result.findings();
            }
        } else {
            testPrinter.printVerdict(result);
            testPrinter.printPendingErrors();
        }

        String text = output.toString(StandardCharsets.UTF_8);
        updates.accept(new Account(findingsForView, text, result.runs().bytesPerOperation()));
        return result;
    }

    /** Prints a failure, but not an explanation that consists only of findings: the view prints those itself. */
    private static void printFailure(FailurePrinter failure, TestResult result, TerminalStream out) throws IOException {
        // The footer depends on which steps of the trace the explanation shows. So an explanation that the view prints
        // is rendered here too, and discarded. The view will show the same steps, whatever its width.
        TerminalStream explanationOut =
                failure.isExplainedByFindingsAlone() ? out.redirectedTo(OutputStream.nullOutputStream()) : out;
        Printed explanation = failure.printExplanation(new FindingPrinter(explanationOut, Medium.SCREEN));

        out.println();
        failure.printVerdict();
        failure.footerPrinter().storeTraceIfAbridged(explanation).ifPresent(out::println);
        out.println(failure.commandLines());
        result.findings().with(Finding.Kind.FALLBACK).forEach(new FindingPrinter(out)::printAlone);
    }

    /** Returns a stream that behaves like a pipe: it writes whole lines, without colours. */
    private TerminalStream pipeStream(OutputStream target) {
        boolean isTerminal = false;
        return TerminalStream.of(target, isTerminal, Map.of()).withWindowSize(window);
    }

    /** Returns a stream that wraps lines to the window's width, without colours. */
    private TerminalStream wrappingStream(OutputStream target) {
        boolean isTerminal = true;
        return TerminalStream.of(target, isTerminal, Map.of("NO_COLOR", "1")).withWindowSize(window);
    }
}
