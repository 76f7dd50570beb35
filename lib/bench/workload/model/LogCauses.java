package bench.workload.model;

import static bench.workload.model.LogMessages.keysOf;
import static bench.workload.model.LogMessages.offsetsOf;
import static bench.workload.model.LogMessages.pairsOf;

import module java.base;

/**
 * Selects the sends and commits (<i>changes</i>) to show beside a wrong reply of the workload {@code kafka}. These are
 * the changes of the keys that the reply got wrong.
 */
final class LogCauses {

    private LogCauses() {}

    /**
     * Returns the changes of the keys that a poll got wrong. If the poll has missed a message, returns only the send of
     * the first such message, and the commits of its key.
     */
    static List<Exchange> ofPoll(Exchange poll, Set<String> wrongKeys, List<Exchange> changes) {
        Map<String, Long> from = offsetsOf(poll.request());
        Object msgs = poll.reply().get("msgs");
        List<Exchange> related = changesOf(wrongKeys, changes);
        for (Exchange change : related) {
            if (isMissedSend(change, from, msgs)) {
                return sendAndCommitsOfItsKey(change, related);
            }
        }
        return related;
    }

    private static List<Exchange> sendAndCommitsOfItsKey(Exchange send, List<Exchange> changes) {
        return changesOf(keysOf(send.request()), changes).stream()
                .filter(change -> change == send || !change.request().type().equals("send"))
                .toList();
    }

    /** Returns the changes that name any of these keys. */
    static List<Exchange> changesOf(Collection<String> keys, List<Exchange> changes) {
        return changes.stream().filter(change -> !Collections.disjoint(keys, keysOf(change.request()))).toList();
    }

    /** Whether a change is a send whose message a poll from these offsets has asked for, but not returned. */
    private static boolean isMissedSend(Exchange change, Map<String, Long> from, Object msgs) {
        Request request = change.request();
        if (request.get("key") instanceof String key && change.reply().get("offset") instanceof Long offset) {
            boolean isAskedFor = offset >= from.get(key);
            return isAskedFor && !pairsOf(msgs, key).contains(List.of(offset, request.get("msg")));
        }
        return false;
    }
}
