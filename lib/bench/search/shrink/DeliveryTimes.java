package bench.search.shrink;

import module java.base;
import bench.net.nemesis.MessageFault;

/**
 * The times at which the requests and messages of a run arrived.
 *
 * <p>Leaving an operation out of a run normally shifts unrelated messages, because its own messages no longer hold
 * them up or use up random latencies. A scenario that fixes these times is free of that effect, so it shrinks better.
 *
 * @param messageFaults the run's message faults, and a delay until its arrival for every other message between nodes
 * @param callNanos for the index of each call, when the call must begin for its first request to arrive as it did
 */
public record DeliveryTimes(List<MessageFault> messageFaults, Map<Integer, Long> callNanos) {
    public static final DeliveryTimes NONE = new DeliveryTimes(List.of(), Map.of());
}
