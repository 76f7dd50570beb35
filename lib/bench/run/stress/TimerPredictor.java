package bench.run.stress;

import module java.base;
import bench.history.Event;
import bench.net.DeliveryCost;
import bench.net.EventLoop;

/**
 * Begins a burst of client requests just before a node's periodic timer fires, so that the timer fires between the
 * first two requests. It predicts the timer by assuming that the last interval repeats.
 *
 * <p>That exposes a node which orders writes by a clock in milliseconds, for example. Both writes get the same
 * timestamp. The timer sends the first write to a peer, which then keeps that write and ignores the second.
 */
final class TimerPredictor implements Consumer<Event.Send> {

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final EventLoop loop;
    private final Runnable beginBurst;

    /** When a timer last sent a message, by sender, receiver and message type. A node may have several timers. */
    private final Map<List<String>, Long> lastSendNanos = new HashMap<>();

    TimerPredictor(EventLoop loop, Runnable beginBurst) {
        this.loop = loop;
        this.beginBurst = beginBurst;
    }

    /** Takes a message that a timer has sent, and schedules a burst for the next time that this timer should fire. */
    @Override
    public void accept(Event.Send send) {
        List<String> timer = List.of(send.src(), send.dest(), send.header().type());
        Long previousNanos = lastSendNanos.put(timer, loop.now());
        if (previousNanos == null) {
            return;
        }
        long intervalNanos = loop.now() - previousNanos;
        if (intervalNanos > NANOS_PER_MILLI) { // messages that are closer together count as one firing
            long dueNanos = loop.now() + intervalNanos;
            loop.at(dueNanos - leadNanos(dueNanos), beginBurst);
        }
    }

    /**
     * Returns how long before the timer the burst must begin.
     *
     * <p>A node gets the first request of a burst after one delivery time, and the second after two, so the result lies
     * between those. The later the timer is in its millisecond, the nearer it is placed to the second request. Both
     * requests and the timer then fall into the same millisecond.
     */
    private static long leadNanos(long dueNanos) {
        long deliveryNanos = DeliveryCost.NORMAL_NANOS;
        long nanosIntoMillisecond = dueNanos % NANOS_PER_MILLI;
        return deliveryNanos + deliveryNanos * nanosIntoMillisecond / NANOS_PER_MILLI;
    }
}
