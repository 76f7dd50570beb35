package bench.cli.print;

import bench.base.ActivityListener;
import bench.base.term.TerminalStream;
import bench.base.term.WaitNotice;

/** Prints what the bench is busy with. */
public record ActivityPrinter(TerminalStream err) implements ActivityListener {

    @Override
    public Activity begin(String activity) {
        return WaitNotice.of(err, activity)::close;
    }

    @Override
    public void note(String text) {
        err.println(text);
    }
}
