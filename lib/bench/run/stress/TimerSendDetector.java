package bench.run.stress;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.net.Message;

/**
 * Notices when a timer makes a node send to another server. Simulated work takes no time, so any other message leaves
 * in the nanosecond in which its cause has arrived.
 */
final class TimerSendDetector implements Journal {

    private final Consumer<Event.Send> listener;
    private final Map<String, Long> lastArrivalNanos = new HashMap<>();

    TimerSendDetector(Consumer<Event.Send> listener) {
        this.listener = listener;
    }

    @Override
    public void record(long nanos, Event event) {
        if (event instanceof Event.Recv recv) {
            lastArrivalNanos.put(recv.dest(), nanos);
        } else if (event instanceof Event.Send send
                && Message.isBetweenServers(send.src(), send.dest())
                && lastArrivalNanos.getOrDefault(send.src(), nanos) < nanos) {
            listener.accept(send);
        }
    }
}
