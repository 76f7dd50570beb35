package bench.report.explain.log;

import module java.base;
import bench.history.Event;
import bench.history.format.Json;
import bench.net.Header;

/**
 * Counts the equal replies that a node gets. A high count shows a request that is retried without end although its
 * answer never changes, such as a compare-and-set that always expects the same outdated value.
 */
final class ReplyCounter {

    private final Map<Answer, Integer> counts = new LinkedHashMap<>();

    /** Has only the frequent answers that say more than a bare acknowledgement. */
    private final Map<Answer, Event.Send> examples = new HashMap<>();

    /** An example of equal replies that the node has got, and how many of them there were. */
    record RepeatedReply(Event.Send example, int count) {}

    /** Identifies equal replies to one type of the node's requests. */
    private record Answer(String requestType, int bodyHash) {}

    /** Counts a reply to the node. The hash is that of its body without the message ids. */
    void count(Event.Send reply, int bodyHash, String requestType) {
        Answer answer = new Answer(requestType, bodyHash);
        int count = counts.merge(answer, 1, Integer::sum);
        if (count == TrafficCounter.EXAMPLE_NUMBER && !isBareAcknowledgement(reply)) {
            examples.put(answer, reply);
        }
    }

    /** Whether a reply has only the fields of the header, such as its type and its ids. */
    private static boolean isBareAcknowledgement(Event.Send reply) {
        return Header.NAMES.containsAll(Json.tree(reply.body()).propertyNames());
    }

    /** Returns the reply that more than half of the requests of a type got, unless it is a bare acknowledgement. */
    Optional<RepeatedReply> usualReplyTo(String requestType, int requestCount) {
        return counts.keySet().stream()
                .filter(examples::containsKey)
                .filter(answer -> answer.requestType.equals(requestType))
                .filter(answer -> counts.get(answer) > requestCount / 2)
                .findFirst()
                .map(answer -> new RepeatedReply(examples.get(answer), counts.get(answer)));
    }
}
