package bench.run.log;

import module java.base;
import bench.history.Attribution;
import bench.history.Cause;
import bench.history.Event;
import bench.net.DeliveryCost;

/**
 * Remembers the last message that has arrived at each node, to tell which message the node is handling right now. A
 * <i>turn</i> is what a node does in one go after it has been woken.
 */
final class LastArrivals {

    /**
     * Two events belong to the same turn of a node if less than this time lies between them. Reading the clock takes a
     * process a little virtual time, but less than any message takes.
     */
    private static final long TURN_NANOS = DeliveryCost.NORMAL_NANOS;

    private record Arrival(long nanos, Cause cause) {}

    private final Map<String, Arrival> lastByReceiver = new HashMap<>();

    void noteArrival(long nanos, Event.Recv recv) {
        lastByReceiver.put(recv.dest(), new Arrival(nanos, new Cause.Arrival(recv.id())));
    }

    /** Returns the arrival that began a node's current turn; empty if no message has only just arrived. */
    Optional<Cause> arrivalOfCurrentTurn(long nowNanos, String node) {
        Arrival last = lastByReceiver.get(node);
        return isInCurrentTurn(last, nowNanos) ? Optional.of(last.cause) : Optional.empty();
    }

    /**
     * Fills in the unknown parts of the attribution of something that a node does now. A simulated process does not
     * report its tasks, so it is assumed to handle the message that has only just arrived. That message also counts as
     * the cause if a timer has woken the node at the same moment.
     */
    Attribution completeAttribution(long nanos, String node, Attribution reported) {
        Arrival last = lastByReceiver.get(node);
        if (!isInCurrentTurn(last, nanos)) {
            return reported;
        }
        boolean isWokenByArrival = reported.cause() == Cause.UNKNOWN && nanos == last.nanos;
        Cause cause = isWokenByArrival ? last.cause : reported.cause();
        Cause task = reported.task() == Cause.UNKNOWN ? last.cause : reported.task();
        return new Attribution(cause, task);
    }

    private static boolean isInCurrentTurn(Arrival arrival, long nowNanos) {
        return arrival != null && nowNanos - arrival.nanos < TURN_NANOS;
    }
}
