package bench.base.term;

import module java.base;

/**
 * Says what the bench is doing if that takes more than a second, until it is closed. A terminal gets a status line
 * with the command's seconds. A pipe gets a line, and another one every ten seconds.
 */
public final class WaitNotice implements AutoCloseable {

    private static final Duration TICK = Duration.ofSeconds(1);
    private static final int TICKS_IN_A_PIPE = 10;

    private final TerminalStream out;
    private final StatusLine line;
    private String activity;
    private final Thread ticker = Thread.ofPlatform().daemon().name("wait-notice").unstarted(this::tick);
    private boolean isShown;
    private boolean isPostponed;
    private boolean isClosed;

    private WaitNotice(TerminalStream out, String activity) {
        this.out = out;
        this.line = new StatusLine(out);
        this.activity = activity;
    }

    /** @param activity such as "building the program" */
    public static WaitNotice of(TerminalStream out, String activity) {
        WaitNotice notice = new WaitNotice(out, activity);
        notice.ticker.start();
        return notice;
    }

    /** Leaves the terminal's status line to somebody else for the moment, such as a progress bar. */
    public synchronized void postpone(String newActivity) {
        activity = newActivity;
        isPostponed = true;
    }

    private void tick() {
        try {
            for (int ticks = 1; true; ticks++) {
                Thread.sleep(TICK);
                show(ticks);
            }
        } catch (InterruptedException e) {
            // It is closed.
        }
    }

    private synchronized void show(int ticks) {
        String text = out.timed(activity);
        if (!isClosed && out.isTerminal() && !isPostponed) {
            line.show(() -> text);
            isShown = true;
        } else if (!isClosed && !out.isTerminal() && ticks % TICKS_IN_A_PIPE == 1) {
            out.println(text);
        }
        isPostponed = false;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        ticker.interrupt();
        if (isShown) {
            line.clear();
        }
    }
}
