package bench.run.stress;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.net.Message;

/**
 * Reports each message that a timer makes a node send to another node or a service.
 *
 * <p>Simulated work takes no time. So a message that a handler sends leaves in the same nanosecond in which the
 * handler's message has arrived, and a message that leaves at any other time must come from a timer.
 */
final class TimerSendDetector implements Journal {

    private final Consumer<Event.Send> onTimerSend;
    private final Map<String, Long> lastArrivalNanosByReceiver = new HashMap<>();

    TimerSendDetector(Consumer<Event.Send> onTimerSend) {
        this.onTimerSend = onTimerSend;
    }

    @Override
    public void record(long nanos, Event event) {
        if (event instanceof Event.Recv recv) {
            lastArrivalNanosByReceiver.put(recv.dest(), nanos);
        } else if (event instanceof Event.Send send && Message.isBetweenServers(send.src(), send.dest())) {
            // A node that has not received anything yet is still starting, so its messages do not count.
            Long lastArrivalNanos = lastArrivalNanosByReceiver.get(send.src());
            if (lastArrivalNanos != null && lastArrivalNanos < nanos) {
                onTimerSend.accept(send);
            }
        }
    }
}
