package bench.report.explain.trace.fold;

import module java.base;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Timeline;

/**
 * An index of what happened to each node, and of when the node sent messages. It tells whether a node was idle between
 * two events.
 *
 * <p>The index has all messages of the run, because a node was not idle just because a trace leaves out its messages.
 */
final class NodeActivity {
    /** By node, the messages that have arrived there, and its other events, such as timers and log lines. */
    private final Map<String, NavigableSet<Entry>> inputs = new HashMap<>();

    /** By node, the positions in the journal at which it sent a message. */
    private final Map<String, NavigableSet<Long>> sendPositions = new HashMap<>();

    /**
     * Indexes the messages of the whole timeline, and the other events of a trace.
     *
     * @param entriesOfTrace the trace's events, including those that only a replay has recorded
     */
    NodeActivity(Timeline timeline, List<Entry> entriesOfTrace) {
        for (Entry entry : timeline.entries) {
            if (entry instanceof MessageEntry message) {
                sendPositionsOf(message.src).add(message.begin.position());
                if (message.hasArrived()) {
                    inputsOf(message.dest).add(message);
                }
            }
        }
        for (Entry entry : entriesOfTrace) {
            if (!(entry instanceof MessageEntry) && !entry.involvesClient()) {
                inputsOf(entry.dest).add(entry);
            }
        }
    }

    /** Returns what happened to a node after the first event and before the second, excluding both. */
    Set<Entry> inputsBetween(String node, Entry first, Entry second) {
        return inputsOf(node).subSet(first, false, second, false);
    }

    /** Whether a node has sent a message after the first event took effect, and before the second did. */
    boolean hasSentBetween(String node, Entry first, Entry second) {
        return !sendPositionsOf(node).subSet(first.position(), second.position()).isEmpty();
    }

    private NavigableSet<Entry> inputsOf(String node) {
        return inputs.computeIfAbsent(node, _ -> new TreeSet<>(Entry.IN_ORDER));
    }

    private NavigableSet<Long> sendPositionsOf(String node) {
        return sendPositions.computeIfAbsent(node, _ -> new TreeSet<>());
    }
}
