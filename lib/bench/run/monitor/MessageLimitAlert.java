package bench.run.monitor;

import bench.base.ActivityListener;
import bench.base.ActivityListener.Activity;
import bench.history.Event;
import bench.history.Journal;
import bench.run.TestOptions;

/** Alerts the user during a run as soon as the run can no longer meet its limit on messages per operation. */
public final class MessageLimitAlert implements Journal, AutoCloseable {

    private final ActivityListener listener;
    private final MessageLimitMonitor monitor;
    private Activity alert = Activity.NONE;

    public MessageLimitAlert(TestOptions options, ActivityListener listener) {
        this.listener = listener;
        this.monitor = new MessageLimitMonitor(options, this::raiseAlert);
    }

    @Override
    public void record(long nanos, Event event) {
        monitor.record(nanos, event);
    }

    private void raiseAlert(String mostFrequentType) {
        alert = listener.alert("over the message limit, most often " + mostFrequentType);
    }

    /** Withdraws the alert, if there is one. */
    @Override
    public void close() {
        alert.close();
    }
}
