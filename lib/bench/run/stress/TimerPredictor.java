package bench.run.stress;

import module java.base;
import bench.history.Event;
import bench.net.DeliveryCost;
import bench.net.EventLoop;
import bench.net.Header;

/** Expects each timer to repeat its last interval, and begins a burst so that the timer fires between two requests. */
final class TimerPredictor implements Consumer<Event.Send> {

    private static final long MILLI_NANOS = 1_000_000;

    private final EventLoop loop;
    private final Runnable beginBurst;

    /** By link and type of message, because a node may have several timers. */
    private final Map<List<String>, Long> lastNanos = new HashMap<>();

    TimerPredictor(EventLoop loop, Runnable beginBurst) {
        this.loop = loop;
        this.beginBurst = beginBurst;
    }

    /** Takes a message that a timer has sent. */
    @Override
    public void accept(Event.Send send) {
        Long last = lastNanos.put(List.of(send.src(), send.dest(), Header.of(send.body()).type()), loop.now());
        if (last != null && loop.now() - last > MILLI_NANOS) {
            long dueNanos = 2 * loop.now() - last;
            loop.at(dueNanos - leadNanos(dueNanos), beginBurst);
        }
    }

    /**
     * A node gets the first request of a burst after one delivery, and the second after two. The later the timer is in
     * its millisecond, the nearer it is to the second request, so that all three are in the same millisecond.
     */
    private static long leadNanos(long dueNanos) {
        return DeliveryCost.NORMAL_NANOS + DeliveryCost.NORMAL_NANOS * (dueNanos % MILLI_NANOS) / MILLI_NANOS;
    }
}
