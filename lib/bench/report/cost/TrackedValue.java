package bench.report.cost;

import module java.base;
import bench.report.index.LinkedMessage;

/**
 * A value that a client has added to a set, as with {@code broadcast}, and whose way from node to node is followed.
 * There is one instance per value, so instances are compared by identity.
 */
final class TrackedValue {

    /** The value itself, as it was read from JSON. */
    final Object json;

    /** The value's position among all values of the run, from 0. */
    final int index;

    /** The node to which a client gave the value. */
    final String origin;

    /** When the client's request arrived at the origin. */
    final long addedNanos;

    /** When the value was added, in terms of vector clocks. */
    private final VectorClocks.Stamp stamp;

    private final Map<String, List<LinkedMessage>> lostByReceiver = new HashMap<>();

    TrackedValue(Object json, int index, String origin, long addedNanos, VectorClocks.Stamp stamp) {
        this.json = json;
        this.index = index;
        this.origin = origin;
        this.addedNanos = addedNanos;
        this.stamp = stamp;
    }

    /** Whether a chain of messages could have brought this value to a node that has this vector clock. */
    boolean mayBeKnownAt(int[] vectorClock) {
        return stamp.hasReached(vectorClock);
    }

    /** Notes that a message with this value was lost on its way to a node. */
    void noteLoss(String receiver, LinkedMessage message) {
        lostByReceiver.merge(receiver, List.of(message), (earlier, _) -> List.of(earlier.getFirst(), message));
    }

    /** Returns the first and the last message with this value that were lost on their way to a node, if any. */
    List<LinkedMessage> lostMessagesTo(String receiver) {
        return lostByReceiver.getOrDefault(receiver, List.of());
    }
}
