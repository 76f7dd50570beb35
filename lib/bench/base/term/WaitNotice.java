package bench.base.term;

import module java.base;

/**
 * Tells the user what the bench is doing, once that has taken more than a second. On a terminal, a status line shows
 * the activity and the seconds since the command began. A pipe gets a line after the first second, and then another
 * every ten seconds. Close the notice when the activity has ended.
 */
public final class WaitNotice implements AutoCloseable {

    private static final Duration TICK = Duration.ofSeconds(1);

    /** A pipe cannot overwrite a line, so it gets fewer updates. */
    private static final int TICKS_PER_LINE_IN_PIPE = 10;

    private final TerminalStream out;
    private final StatusLine statusLine;
    private final Thread ticker = Thread.ofPlatform().daemon().name("wait-notice").unstarted(this::tickUntilClosed);

    private String activity;
    private boolean hasShownStatusLine;

    /** The activity in the last line that a pipe got; empty before the first line. */
    private String printedActivity = "";

    /** Whether the next tick must leave the status line alone. */
    private boolean isPostponed;

    private boolean isClosed;

    private WaitNotice(TerminalStream out, String activity) {
        this.out = out;
        this.statusLine = new StatusLine(out);
        this.activity = activity;
    }

    /** Starts a notice for an activity such as "building the program". */
    public static WaitNotice start(TerminalStream out, String activity) {
        WaitNotice notice = new WaitNotice(out, activity);
        notice.ticker.start();
        return notice;
    }

    /**
     * Changes the activity, and skips the next update of the terminal's status line. Call this while something else,
     * such as a progress bar, uses that line.
     */
    public synchronized void setActivityAndSkipTick(String newActivity) {
        activity = newActivity;
        isPostponed = true;
    }

    private void tickUntilClosed() {
        try {
            for (int tick = 1; true; tick++) {
                Thread.sleep(TICK);
                show(tick);
            }
        } catch (InterruptedException e) {
            // The notice has been closed.
        }
    }

    private synchronized void show(int tick) {
        if (isClosed) {
            return;
        }
        boolean isDueInPipe = tick % TICKS_PER_LINE_IN_PIPE == 1; // at the ticks 1, 11, 21 and so on
        if (out.isTerminal() && !isPostponed) {
            statusLine.show(() -> out.withElapsedSeconds(activity));
            hasShownStatusLine = true;
        } else if (!out.isTerminal() && isDueInPipe) {
            printLine();
        }
        isPostponed = false;
    }

    /** Prints the activity to a pipe. A repeated line says so, or else the work would seem to be done twice. */
    private void printLine() {
        boolean isRepeated = activity.equals(printedActivity);
        out.println(out.withElapsedSeconds(isRepeated ? activity + ", still in progress" : activity));
        printedActivity = activity;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        ticker.interrupt();
        if (hasShownStatusLine) {
            statusLine.clear();
        }
    }
}
