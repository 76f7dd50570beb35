package bench.report.explain.trace.fold;

import module java.base;
import bench.report.explain.trace.fold.FoldBuilder.Key;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;

/**
 * The folds that the repetition of an event, such as a retry, may still join.
 *
 * <p>A fold is shown where its first event happened, so joining moves an event up. But no event may appear above its
 * cause. A fold therefore takes repetitions only while it is <i>open</i>:
 *
 * <ul>
 * <li>A fault that is new closes all folds.
 * <li>Any other new event closes the folds of the node that it reaches, whose next message may be a reaction to it.
 * <li>An event that has happened before, but finds no open fold, closes only that node's folds of new events. It spares
 *     other folds of repetitions, or else the retries of two nodes would never fold.
 * </ul>
 *
 * <p>For example, n1 sends a request, gets an error, and sends the same request again. The error closes the fold of the
 * first request. Otherwise the second request would be shown above the error that has caused it.
 */
final class OpenFolds {

    private final Map<String, Map<Key, Fold>> bySender = new HashMap<>();

    /** Lets later events with this key join a fold. */
    void open(Key key, Fold fold) {
        bySender.computeIfAbsent(key.src(), _ -> new HashMap<>()).put(key, fold);
    }

    Optional<Fold> find(Key key) {
        return Optional.ofNullable(bySender.getOrDefault(key.src(), Map.of()).get(key));
    }

    /** Whether a sender may have open folds. If not, the keys of its events need not be computed. */
    boolean hasSender(String sender) {
        return bySender.containsKey(sender);
    }

    void closeForNewEvent(Entry entry) {
        if (entry.isFault()) {
            bySender.clear();
        } else {
            bySender.remove(nodeReachedBy(entry));
        }
    }

    void closeForRepetition(Entry entry) {
        Map<Key, Fold> foldsOfNode = bySender.get(nodeReachedBy(entry));
        if (foldsOfNode != null) {
            foldsOfNode.values().removeIf(fold -> fold.form == Fold.Form.NEW);
        }
    }

    /** Returns the node that learns of an event, or an empty string for a message that has not arrived. */
    private static String nodeReachedBy(Entry entry) {
        return entry instanceof MessageEntry message && !message.hasArrived() ? "" : entry.dest;
    }
}
