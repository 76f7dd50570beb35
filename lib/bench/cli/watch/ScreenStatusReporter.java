package bench.cli.watch;

import module java.base;
import bench.base.ActivityListener;
import bench.base.term.TerminalStream;
import bench.base.text.Nouns;
import bench.cli.print.FindingPrinter;
import bench.cli.print.progress.VerdictSoFar;
import bench.report.RunReport;
import bench.run.result.RunResult;
import bench.search.pool.WorkerMessage;
import bench.verify.TestEvent;
import bench.verify.TestListener;

/**
 * Follows a running test, and sends updates to the full-screen view of {@code maelstrom watch}: a line for its status
 * bar, and an early explanation if a run exceeds a limit on messages or latency.
 *
 * <p>The status line names the test's phase, such as "official run". An activity, such as a build, takes the place of
 * the phase while it lasts. An alert adds the reason why the test is held up.
 */
final class ScreenStatusReporter implements TestListener, ActivityListener {

    private final Consumer<WorkerMessage.Update> updates;
    private final Function<OutputStream, TerminalStream> wrapToWindow;

    /** The activities of this phase that have not ended. The latest one is shown. */
    private final List<String> activities = new ArrayList<>();

    /** The alerts that have not ended. The latest one is shown. */
    private final List<String> alerts = new ArrayList<>();

    private String phase = "building";
    private VerdictSoFar verdictSoFar = VerdictSoFar.BEFORE_OFFICIAL_RUN;
    private String lastSentStatus = "";

    /** @param wrapToWindow makes a stream that wraps lines to the width of the view's window */
    ScreenStatusReporter(Consumer<WorkerMessage.Update> updates, Function<OutputStream, TerminalStream> wrapToWindow) {
        this.updates = updates;
        this.wrapToWindow = wrapToWindow;
    }

    @Override
    public synchronized void on(TestEvent event) {
        verdictSoFar = verdictSoFar.after(event);
        switch (event) {
            case TestEvent.Built _, TestEvent.Restart _ -> enterPhase("testing");
            case TestEvent.RunBegan began -> {
                boolean isQuietRun = began.request().options().isQuietRun();
                enterPhase(isQuietRun ? "quiet run" : "official run");
            }
            case TestEvent.Profiling _ -> enterPhase("profiling the run");
            case TestEvent.Searching(long runs) -> enterPhase("searching (" + Nouns.count(runs, "run") + ")");
            case TestEvent.ShrinkingBegan(RunResult original) ->
                    enterPhase(VerdictSoFar.describeFailure(original) + "; shrinking");
            case TestEvent.Explaining(RunResult run) -> onExplaining(run);
            case TestEvent.RunEnded(_, RunReport report, _) when report.run().cause().isOnlyLimits() ->
                    sendProfile(report);
            default -> {}
        }
    }

    /** Names an exceeded limit at once. The profile that explains it follows when the run's report is ready. */
    private void onExplaining(RunResult run) {
        Optional<String> exceededLimit = run.describeExceededLimit();
        if (exceededLimit.isPresent()) {
            enterPhase("counting the messages");
            updates.accept(new ScreenJob.OverLimit("✗ " + exceededLimit.get()));
            if (run.limitStop().isEmpty()) { // no search follows a stopped run
                updates.accept(new ScreenJob.LimitNotice(exceededLimit.get() + " The test goes on."));
            }
        } else {
            enterPhase("explaining the run");
        }
    }

    private void sendProfile(RunReport report) {
        ByteArrayOutputStream profile = new ByteArrayOutputStream();
        new FindingPrinter(wrapToWindow.apply(profile), FindingPrinter.Medium.SCREEN).print(report);
        updates.accept(new ScreenJob.OverLimit(profile.toString(StandardCharsets.UTF_8)));
    }

    @Override
    public void note(String text) {
        enterPhase(text);
    }

    @Override
    public Activity begin(String activity) {
        return showUntilClosed(activities, activity);
    }

    @Override
    public Activity alert(String reason) {
        return showUntilClosed(alerts, reason);
    }

    /** Adds a text to the activities or to the alerts, and returns the handle that removes it again. */
    private synchronized Activity showUntilClosed(List<String> texts, String text) {
        texts.add(text);
        sendStatusIfChanged();
        return () -> remove(texts, text);
    }

    private synchronized void remove(List<String> texts, String text) {
        texts.remove(text);
        sendStatusIfChanged();
    }

    private synchronized void enterPhase(String newPhase) {
        phase = newPhase;
        activities.clear();
        sendStatusIfChanged();
    }

    private void sendStatusIfChanged() {
        String activity = activities.isEmpty() ? phase : activities.getLast();
        String status = alerts.isEmpty() ? verdictSoFar.progressLine(activity) : activity + ": " + alerts.getLast();
        if (!status.equals(lastSentStatus)) {
            lastSentStatus = status;
            updates.accept(new ScreenJob.Status(status));
        }
    }
}
