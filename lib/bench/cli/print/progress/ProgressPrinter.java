package bench.cli.print.progress;

import module java.base;
import bench.base.Context;
import bench.base.term.StatusLine;
import bench.base.term.TerminalStream;
import bench.base.term.WaitNotice;
import bench.base.text.Nouns;
import bench.verify.TestEvent;
import bench.verify.TestListener;

/**
 * Shows what a test is doing, such as searching or shrinking. A terminal gets a status line that is overwritten in
 * place. A pipe gets an ordinary line now and then.
 */
public final class ProgressPrinter implements TestListener {

    /** The time before the first update on a run. A run that ends sooner shows no progress at all. */
    private static final Duration FIRST_DELAY = Duration.ofSeconds(1);

    // The time between two updates on a run. Lines in a pipe are not overwritten, so there are fewer of them.
    private static final Duration INTERVAL_ON_TERMINAL = Duration.ofSeconds(1);
    private static final Duration INTERVAL_IN_PIPE = Duration.ofSeconds(10);

    private final Context context;
    private final TerminalStream out;
    private final StatusLine statusLine;
    private final BooleanSupplier isOutputHeld;
    private VerdictSoFar verdictSoFar = VerdictSoFar.BEFORE_OFFICIAL_RUN;

    /** The {@link System#nanoTime} of the next update on the current run; empty before the run's first event. */
    private OptionalLong nextUpdateNanos = OptionalLong.empty();

    /** Reports the current activity from a timer: in a pipe, and on a terminal while no event arrives. */
    private Optional<WaitNotice> waitNotice = Optional.empty();

    public ProgressPrinter(Context context) {
        this(context, () -> false);
    }

    /**
     * @param isOutputHeld whether earlier output is being held back. A line of progress on stdout would overtake that
     *                     output, so a pipe then gets the line on stderr
     */
    public ProgressPrinter(Context context, BooleanSupplier isOutputHeld) {
        this.isOutputHeld = isOutputHeld;
        this.context = context;
        this.out = context.out();
        this.statusLine = new StatusLine(out);
    }

    @Override
    public void on(TestEvent event) {
        verdictSoFar = verdictSoFar.after(event);
        switch (event) {
            case TestEvent.Running running -> showRunning(running.phase());
            case TestEvent.Profiling _ -> showProfiling();
            case TestEvent.Searching(long runs) -> showSearching(runs);
            case TestEvent.Shrinking shrinking -> showShrinking(shrinking);
            case TestEvent.Idle _ -> clear();
            default -> {}
        }
    }

    /** Shows the phase of the current run, if an update is due. */
    private void showRunning(String phase) {
        long now = System.nanoTime();
        if (nextUpdateNanos.isEmpty()) {
            nextUpdateNanos = OptionalLong.of(now + FIRST_DELAY.toNanos());
            return;
        }
        if (now < nextUpdateNanos.getAsLong()) {
            return;
        }
        Duration interval = out.isTerminal() ? INTERVAL_ON_TERMINAL : INTERVAL_IN_PIPE;
        nextUpdateNanos = OptionalLong.of(now + interval.toNanos());

        String text = context.err().withElapsedSeconds(phase);
        if (out.isTerminal()) {
            statusLine.show(() -> text);
        } else if (isOutputHeld.getAsBoolean()) {
            context.err().println(text);
        } else {
            out.println(text);
        }
    }

    private void showProfiling() {
        String text = verdictSoFar.progressLine("profiling the run");
        show(text, text);
    }

    /**
     * Shows how many runs the search has completed. There is no total, because a node that sends many messages gets
     * fewer runs than were planned.
     */
    private void showSearching(long completedRuns) {
        String runs = Nouns.count(completedRuns, "randomized run");
        show(
                verdictSoFar.progressLine("searching: " + runs + " done"),
                verdictSoFar.progressLine("the search has completed " + runs));
    }

    private void showShrinking(TestEvent.Shrinking event) {
        String failure = VerdictSoFar.describeFailure(event.original());
        String operations = Nouns.count(event.operations(), "operation");
        String status =
                "Failed: %s. Shrinking: %s left, %s".formatted(failure, operations, Nouns.count(event.runs(), "run"));
        String sentence =
                "a run has failed (%s); shrinking is at run %d, and the smallest failure has %s"
                        .formatted(failure, event.runs(), operations);
        show(status, sentence);
    }

    /**
     * Shows the current activity on the status line, and hands it to the timer that reports long waits.
     *
     * @param status   the text for the terminal's status line
     * @param sentence the same fact for the {@link #waitNotice}
     */
    private void show(String status, String sentence) {
        if (waitNotice.isEmpty()) {
            waitNotice = Optional.of(WaitNotice.start(context.err(), sentence));
        }
        waitNotice.get().setActivityAndSkipTick(sentence);
        statusLine.show(() -> status);
    }

    public VerdictSoFar verdictSoFar() {
        return verdictSoFar;
    }

    /** Removes the status line, and stops reporting the current activity. */
    public void clear() {
        waitNotice.ifPresent(WaitNotice::close);
        waitNotice = Optional.empty();
        nextUpdateNanos = OptionalLong.empty();
        statusLine.clear();
    }
}
