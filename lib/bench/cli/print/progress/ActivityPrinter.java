package bench.cli.print.progress;

import module java.base;
import bench.base.ActivityListener;
import bench.base.term.StatusLine;
import bench.base.term.TerminalStream;
import bench.base.term.WaitNotice;
import bench.base.text.Printable;

/** Tells the user on stderr what the bench is busy with, such as a build, so that a long wait has an explanation. */
public final class ActivityPrinter implements ActivityListener {

    private final TerminalStream err;
    private final Set<String> printedAlerts = new HashSet<>();

    public ActivityPrinter(TerminalStream err) {
        this.err = err;
    }

    /** Prints why the current run takes long. Many runs of a search may have the same reason, so each appears once. */
    @Override
    public synchronized Activity alert(String reason) {
        boolean isNew = printedAlerts.add(reason);
        if (isNew) {
            new StatusLine(err).clear();
            err.println(err.withElapsedSeconds(Printable.text(reason)));
        }
        return Activity.NONE;
    }

    /** Shows an activity once it has taken more than a second. The caller ends it by closing the returned object. */
    @Override
    public Activity begin(String activity) {
        WaitNotice notice = WaitNotice.start(err, activity);
        return notice::close;
    }

    @Override
    public void note(String text) {
        new StatusLine(err).clear();
        err.println(text);
    }
}
