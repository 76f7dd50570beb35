package bench.cli.watch;

import module java.base;
import bench.base.ActivityListener;
import bench.base.Context;
import bench.base.term.TerminalStream;
import bench.base.term.Tty;
import bench.base.text.Nouns;
import bench.cli.print.FailurePrinter;
import bench.cli.print.FindingPrinter;
import bench.cli.print.FindingPrinter.Medium;
import bench.cli.print.FindingPrinter.Printed;
import bench.cli.print.TestPrinter;
import bench.cli.print.VerdictSoFar;
import bench.finding.Finding;
import bench.report.RunReport;
import bench.report.explain.Explanations;
import bench.run.result.RunResult;
import bench.search.pool.WorkerMessage;
import bench.verify.TestEvent;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;

/**
 * The test of one saved version, for a {@link ScreenView}. It prints nothing, and sends what it knows at once. The view
 * can then lay a trace out again when the terminal is resized.
 */
public record ScreenJob(TestSpec spec, Tty.Size window) implements WorkerMessage.Job {

    /** What the test knows and does at the moment. */
    public record Status(String text) implements WorkerMessage.Update {}

    /** The explanation of an exceeded limit, while the search goes on. */
    public record OverLimit(String text) implements WorkerMessage.Update {}

    /**
     * What there is to read of a test that has ended.
     *
     * @param findings those that the screen lays out for its width
     * @param text     what follows them
     */
    public record Account(Explanations findings, String text, double bytesPerOperation)
            implements WorkerMessage.Update {}

    /** Runs the test in this JVM. */
    public TestResult run(Context context, Consumer<WorkerMessage.Update> updates)
            throws IOException, InterruptedException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        Context printing = context.printingAllTo(TerminalStream.of(text, false, Map.of()).in(window));
        TestPrinter details = new TestPrinter(printing, "", true);
        Reporter reporter = new Reporter(updates);
        TestResult result =
                new TestService(printing.with(reporter))
                        .run(
                                spec,
                                event -> {
                                    reporter.on(event);
                                    if (!(event instanceof TestEvent.Progress)) {
                                        details.on(event);
                                    }
                                });
        Explanations findings = Explanations.NONE;
        if (FailurePrinter.explains(result)) {
            text.reset();
            findings = printFailure(context.printingAllTo(wrapping(text)), details.plan().spec(), result);
        } else {
            details.printVerdict(result);
            details.printFailure();
        }
        updates.accept(new Account(findings, text.toString(StandardCharsets.UTF_8), result.runs().bytesPerOperation()));
        return result;
    }

    /** Returns the findings that it has left to the screen. */
    private static Explanations printFailure(Context context, TestSpec tested, TestResult result) throws IOException {
        FailurePrinter failure = new FailurePrinter(context, tested, result);
        // The screen shows the same steps at any width, so these can be discarded.
        TerminalStream out =
                failure.needsOnlyFindings()
                        ? context.out().redirectedTo(OutputStream.nullOutputStream())
                        : context.out();
        Printed explanation = failure.printExplanation(new FindingPrinter(out, Medium.SCREEN));
        context.out().println();
        failure.printVerdict();
        failure.footer().traceLine(explanation).ifPresent(context.out()::println);
        context.out().println(failure.repeatLine());
        result.findings().with(Finding.Kind.FALLBACK).forEach(new FindingPrinter(context.out())::printAlone);
        return failure.needsOnlyFindings() ? result.findings() : Explanations.NONE;
    }

    private TerminalStream wrapping(OutputStream text) {
        return TerminalStream.of(text, true, Map.of("NO_COLOR", "1")).in(window);
    }

    /** Turns the events of the test into updates. */
    private final class Reporter implements TestListener, ActivityListener {
        private final Consumer<WorkerMessage.Update> updates;

        /** Those that are open. The latest of each is shown. */
        private final List<String> activities = new ArrayList<>();

        private final List<String> alerts = new ArrayList<>();
        private String phase = "building";
        private VerdictSoFar verdictSoFar = VerdictSoFar.BEFORE_OFFICIAL_RUN;
        private String last = "";

        Reporter(Consumer<WorkerMessage.Update> updates) {
            this.updates = updates;
        }

        @Override
        public synchronized void on(TestEvent event) {
            verdictSoFar = verdictSoFar.after(event);
            switch (event) {
                case TestEvent.Built _, TestEvent.Restart _ -> tell("testing");
                case TestEvent.RunBegan began ->
                        tell(began.request().options().isQuietRun() ? "quiet run" : "official run");
                case TestEvent.Profiling _ -> tell("profiling the run");
                case TestEvent.Searching(long runs) -> tell("searching (" + Nouns.count(runs, "run") + ")");
                case TestEvent.ShrinkingBegan(RunResult original) ->
                        tell(VerdictSoFar.describe(original) + "; shrinking");
                case TestEvent.Explaining(RunResult run) ->
                        run.describeExceededLimit()
                                .ifPresentOrElse(
                                        limit -> {
                                            tell("counting the messages");
                                            updates.accept(new OverLimit("✗ " + limit));
                                        },
                                        () -> tell("explaining the run"));
                case TestEvent.RunEnded(_, RunReport report, _) when report.run().cause().isOnlyLimits() ->
                        sendProfile(report);
                default -> {}
            }
        }

        private void sendProfile(RunReport report) {
            ByteArrayOutputStream profile = new ByteArrayOutputStream();
            new FindingPrinter(wrapping(profile), Medium.SCREEN).print(report);
            updates.accept(new OverLimit(profile.toString(StandardCharsets.UTF_8)));
        }

        @Override
        public void note(String text) {
            tell(text);
        }

        @Override
        public Activity begin(String activity) {
            return open(activities, activity);
        }

        @Override
        public Activity alert(String reason) {
            return open(alerts, reason);
        }

        private synchronized Activity open(List<String> texts, String text) {
            texts.add(text);
            sendStatus();
            return () -> close(texts, text);
        }

        private synchronized void close(List<String> texts, String text) {
            texts.remove(text);
            sendStatus();
        }

        private synchronized void tell(String newPhase) {
            phase = newPhase;
            activities.clear();
            sendStatus();
        }

        private void sendStatus() {
            String activity = activities.isEmpty() ? phase : activities.getLast();
            String status = alerts.isEmpty() ? verdictSoFar.and(activity) : activity + ": " + alerts.getLast();
            if (!status.equals(last)) {
                last = status;
                updates.accept(new Status(last));
            }
        }
    }
}
