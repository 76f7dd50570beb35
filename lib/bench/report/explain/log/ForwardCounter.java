package bench.report.explain.log;

import module java.base;
import bench.history.Event;
import bench.net.Message;
import bench.report.graph.LinkedMessage;

/**
 * Counts the bodies that a node passes on just as it has received them. A high count shows a message that circulates,
 * such as a broadcast that n1 and n2 send back and forth because neither checks whether it has seen the value.
 */
final class ForwardCounter {

    private final Map<Forward, Integer> counts = new LinkedHashMap<>();
    private boolean allGoBackToSender = true;

    /** A body without its message ids, and the peer to which the node has passed it on. */
    record Forward(String dest, String body) {}

    /**
     * Counts a message of the node if it has the same body as the message that caused it.
     *
     * @param causeBodyHash the hash of the cause's body, without its message ids
     */
    void countIfUnchanged(Event.Send send, LinkedMessage cause, int causeBodyHash) {
        String body = Message.withoutIds(send.body());
        if (causeBodyHash == body.hashCode()) {
            allGoBackToSender &= cause.src().equals(send.dest());
            counts.merge(new Forward(send.dest(), body), 1, Integer::sum);
        }
    }

    /** Returns the body that the node has passed on most often, if that was more often than retries can explain. */
    Optional<Forward> circulatingBody() {
        return TrafficCounter.mostFrequent(counts)
                .filter(forward -> countOf(forward) > TrafficCounter.MAX_HARMLESS_REPEATS);
    }

    int countOf(Forward forward) {
        return counts.get(forward);
    }

    /** Whether the node has passed each forwarded body back to where it came from. */
    boolean allGoBackToSender() {
        return allGoBackToSender;
    }
}
