package bench.report.cost;

import module java.base;
import bench.report.index.LinkedMessage;

/**
 * The values of a set that a node has got between one start and the next, and how each arrived. A node that is killed
 * and restarted has lost its memory, so it begins a new incarnation.
 */
final class Incarnation {

    /**
     * How a node first got a value.
     *
     * @param message the message that brought it; empty if a client did, or if only a read shows that the node has it
     * @param field   the place in that message's body where the value was
     */
    record Arrival(long nanos, Optional<LinkedMessage> message, Optional<BodyField> field) {

        static Arrival withoutMessage(long nanos) {
            return new Arrival(nanos, Optional.empty(), Optional.empty());
        }
    }

    /** When the node started. */
    final long beginNanos;

    /**
     * The values that a message seemed to have brought, but may only have mentioned. Either the node's last read did
     * not return them, or they have come since that read in a field that looks like a version vector.
     */
    final Set<TrackedValue> doubtfulValues = new HashSet<>();

    /** The arrival of each value by its index, or null. It grows as needed. */
    private Arrival[] arrivals = new Arrival[0];

    private int valueCount;

    Incarnation(long beginNanos) {
        this.beginNanos = beginNanos;
    }

    /** Notes that a value has arrived, unless it has arrived before. */
    void recordArrival(TrackedValue value, Arrival arrival) {
        if (value.index >= arrivals.length) {
            arrivals = Arrays.copyOf(arrivals, 2 * value.index + 1);
        }
        if (arrivals[value.index] == null) {
            arrivals[value.index] = arrival;
            valueCount++;
        }
    }

    Optional<Arrival> arrivalOf(TrackedValue value) {
        return hasArrived(value) ? Optional.of(arrivals[value.index]) : Optional.empty();
    }

    /**
     * Whether a value has not arrived, or is doubtful. This method runs for each value in each message, so it
     * allocates nothing, and skips the hash lookup if the set is empty.
     */
    boolean mayLack(TrackedValue value) {
        return !hasArrived(value) || (!doubtfulValues.isEmpty() && doubtfulValues.contains(value));
    }

    private boolean hasArrived(TrackedValue value) {
        return value.index < arrivals.length && arrivals[value.index] != null;
    }

    /** Returns how many different values have arrived. */
    int valueCount() {
        return valueCount;
    }
}
