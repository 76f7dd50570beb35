package bench.net;

import module java.base;

/** Keeps a clock for each server, which stands still while the network holds back a message from it or to it. */
final class HoldClocks {

    private final EventLoop loop;
    private final Map<String, Reading> readings = new HashMap<>();

    /** What a clock showed at a time of the run, and how many messages have been held since then. */
    private record Reading(long shownNanos, long atNanos, int heldMessages) {

        static final Reading START = new Reading(0, 0, 0);

        long shownAt(long nanos) {
            return heldMessages > 0 ? shownNanos : shownNanos + nanos - atNanos;
        }
    }

    HoldClocks(EventLoop loop) {
        this.loop = loop;
    }

    void hold(Message message) {
        count(message, 1);
    }

    void release(Message message) {
        count(message, -1);
    }

    long nanos(String id) {
        return readings.getOrDefault(id, Reading.START).shownAt(loop.now());
    }

    private void count(Message message, int change) {
        long now = loop.now();
        for (String id : List.of(message.src(), message.dest())) {
            Reading last = readings.getOrDefault(id, Reading.START);
            readings.put(id, new Reading(last.shownAt(now), now, last.heldMessages + change));
        }
    }
}
