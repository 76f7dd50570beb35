package bench.cli.print.progress;

import module java.base;
import bench.base.Context;
import bench.base.term.StatusLine;
import bench.base.term.WaitNotice;
import bench.base.text.Printable;
import bench.cli.print.Page;

/**
 * Prints the updates of a running test on a console. A terminal gets a status line that is overwritten in place. A pipe
 * gets the status as an ordinary line on stderr, now and then.
 */
public final class UpdatePrinter implements Consumer<TestUpdate>, AutoCloseable {

    private final Context context;
    private final StatusLine statusLine;

    /** Reports the status from a timer: in a pipe, and on a terminal while no update arrives. */
    private Optional<WaitNotice> waitNotice = Optional.empty();

    public UpdatePrinter(Context context) {
        this.context = context;
        this.statusLine = new StatusLine(context.out());
    }

    @Override
    public synchronized void accept(TestUpdate update) {
        switch (update) {
            case TestUpdate.StatusText(_, String activity) when activity.isEmpty() -> clearStatus();
            case TestUpdate.StatusText(String verdictSoFar, String activity) -> showStatus(verdictSoFar + activity);
            case TestUpdate.Notice(Page page) -> print(page);
            case TestUpdate.FailureFound(Page page) -> print(Page.builder().add(page).gap().build());
            case TestUpdate.EarlyFailure(Optional<String> line, _) -> {
                clearStatus();
                line.ifPresent(context.err()::println);
            }
        }
    }

    private void print(Page page) {
        clearStatus();
        page.print(context.out());
    }

    private void showStatus(String status) {
        if (waitNotice.isEmpty()) {
            waitNotice = Optional.of(WaitNotice.start(context.err(), status));
        }
        waitNotice.get().setActivityAndSkipTick(status);
        // A line that wraps could not be overwritten.
        statusLine.show(() -> Printable.fitted(context.err().withElapsedSeconds(status), context.out().columns() - 1));
    }

    /** Removes the status line, until the next status arrives. */
    public synchronized void clearStatus() {
        if (waitNotice.isPresent()) {
            waitNotice.get().close();
            waitNotice = Optional.empty();
            statusLine.clear();
        }
    }

    @Override
    public void close() {
        clearStatus();
    }
}
