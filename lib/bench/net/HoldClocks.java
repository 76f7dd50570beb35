package bench.net;

import module java.base;

/**
 * Keeps a stopwatch for each server. The stopwatch stops while the network holds back a message from or to that server.
 *
 * <p>A timeout that is measured on such a stopwatch does not blame a node for a delay that the bench has injected. For
 * example, a node may need a reply from a service before it can answer {@code init}.
 */
final class HoldClocks {

    private final EventLoop loop;

    /** By server, the reading from the last time that one of its messages was held or released. */
    private final Map<String, Reading> readings = new HashMap<>();

    /**
     * The state of a stopwatch at one moment.
     *
     * @param shownNanos   what the stopwatch showed
     * @param takenAtNanos the time of the run at that moment
     * @param heldMessages how many of the server's messages are held from that moment on
     */
    private record Reading(long shownNanos, long takenAtNanos, int heldMessages) {

        static final Reading START = new Reading(0, 0, 0);

        /** Returns what the stopwatch shows at a later time, if no message is held or released in between. */
        long shownAt(long nanos) {
            boolean isStopped = heldMessages > 0;
            return isStopped ? shownNanos : shownNanos + nanos - takenAtNanos;
        }
    }

    HoldClocks(EventLoop loop) {
        this.loop = loop;
    }

    /** Stops the stopwatches of the message's sender and receiver. */
    void hold(Message message) {
        addHeldMessages(message, 1);
    }

    /** Undoes {@link #hold}. A stopwatch runs again once all of its server's messages are released. */
    void release(Message message) {
        addHeldMessages(message, -1);
    }

    /** Returns what a server's stopwatch shows now. */
    long nanos(String server) {
        return lastReading(server).shownAt(loop.now());
    }

    private void addHeldMessages(Message message, int change) {
        long now = loop.now();
        for (String server : List.of(message.src(), message.dest())) {
            Reading last = lastReading(server);
            readings.put(server, new Reading(last.shownAt(now), now, last.heldMessages + change));
        }
    }

    private Reading lastReading(String server) {
        return readings.getOrDefault(server, Reading.START);
    }
}
