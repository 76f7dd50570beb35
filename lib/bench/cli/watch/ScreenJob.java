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
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.search.pool.WorkerMessage;
import bench.verify.TestEvent;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;

/**
 * A job for a worker process that tests one saved version of a program, for a {@link CourseView}.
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

    /** A line for a view without a status bar: a limit is exceeded, but the verdict may have to wait for a search. */
    public record LimitNotice(String text) implements WorkerMessage.Update {}

    /**
     * The last update, with everything that there is to show of the finished test.
     *
     * @param findings  the findings that the view lays out for its current width
     * @param text      all details, to show below the findings
     * @param briefText what a brief failure shows below the findings
     */
    public record FinishedTest(Explanations findings, String text, String briefText) implements WorkerMessage.Update {}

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

        if (FailurePrinter.canExplain(result)) { // the failure replaces the output of the runs that led to it
            updates.accept(describeFailure(context, testPrinter.plan().spec(), result));
        } else {
            testPrinter.printVerdict(result);
            testPrinter.printPendingErrors();
            String text = output.toString(StandardCharsets.UTF_8);
            updates.accept(new FinishedTest(Explanations.NONE, text, text));
        }
        return result;
    }

    /** Prints a failure to two texts: one with all details, and a brief one. */
    private FinishedTest describeFailure(Context context, TestSpec plannedSpec, TestResult result) throws IOException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        TerminalStream out = wrappingStream(output);
        FailurePrinter failure = new FailurePrinter(context.withStdoutAndStderr(out), plannedSpec, result);

        List<Explanation> fallbacks = result.findings().with(Finding.Kind.FALLBACK);

        printDetails(failure, fallbacks, out);
        String text = output.toString(StandardCharsets.UTF_8);

        output.reset();
        printInBrief(failure, fallbacks, out);
        String briefText = output.toString(StandardCharsets.UTF_8);

        Explanations findingsForView = failure.isExplainedByFindingsAlone() ? result.findings() : Explanations.NONE;
        return new FinishedTest(findingsForView, text, briefText);
    }

    private static void printDetails(FailurePrinter failure, List<Explanation> fallbacks, TerminalStream out)
            throws IOException {
        Printed explanation =
                failure.printExplanation(new FindingPrinter(explanationStream(failure, out), Medium.SCREEN));
        out.println();
        failure.printVerdict();
        failure.footerPrinter().storeTraceIfAbridged(explanation).ifPresent(out::println);
        out.println(failure.commandLines());
        fallbacks.forEach(new FindingPrinter(out)::printAlone);
    }

    private static void printInBrief(FailurePrinter failure, List<Explanation> fallbacks, TerminalStream out) {
        failure.printExplanation(FindingPrinter.brief(explanationStream(failure, out), Medium.SCREEN));
        out.println();
        failure.printBriefNotes();
        fallbacks.forEach(new FindingPrinter(out)::printAlone);
    }

    /**
     * Returns the stream for a failure's explanation. If the explanation consists only of findings, the view prints it,
     * so the stream discards it. The job still lays it out, because the footer depends on which steps it shows. The
     * view will show the same steps, whatever its width.
     */
    private static TerminalStream explanationStream(FailurePrinter failure, TerminalStream out) {
        return failure.isExplainedByFindingsAlone() ? out.redirectedTo(OutputStream.nullOutputStream()) : out;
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
