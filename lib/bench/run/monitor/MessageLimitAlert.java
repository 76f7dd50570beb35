package bench.run.monitor;

import module java.base;
import bench.base.ActivityListener;
import bench.base.ActivityListener.Activity;
import bench.history.Event;
import bench.history.Journal;
import bench.run.TestOptions;

/**
 * Alerts the user during a run as soon as the run can no longer meet its limit on messages per operation, and as soon
 * as its messages pass its limit on bytes.
 */
public final class MessageLimitAlert implements Journal, AutoCloseable {

    private final ActivityListener listener;
    private final Journal monitors;
    private final List<Activity> alerts = new ArrayList<>();

    public MessageLimitAlert(TestOptions options, ActivityListener listener) {
        this.listener = listener;
        Journal messages =
                new MessageLimitMonitor(options, type -> raise("over the message limit, most often " + type));
        Journal bytes = new ByteLimitMonitor(options, excess -> raise(excess.describe()));
        this.monitors = Journal.all(List.of(messages, bytes));
    }

    @Override
    public void record(long nanos, Event event) {
        monitors.record(nanos, event);
    }

    private void raise(String reason) {
        alerts.add(listener.alert(reason));
    }

    /** Withdraws the alerts, if there are any. */
    @Override
    public void close() {
        alerts.forEach(Activity::close);
    }
}
