package bench.search.shrink;

import module java.base;
import bench.net.nemesis.MessageFault;

/**
 * When everything arrived in a run. A scenario that keeps to it stays the same when unrelated operations are left out,
 * although their messages no longer hold up others, or use up random latencies.
 *
 * @param messageFaults   those of the run, and a delay for each other message between nodes
 * @param callNanos by the index of a call, when it must begin for its first request to arrive as it did
 */
public record DeliveryTimes(List<MessageFault> messageFaults, Map<Integer, Long> callNanos) {
    public static final DeliveryTimes NONE = new DeliveryTimes(List.of(), Map.of());
}
