package bench.workload.model;

import module java.base;
import bench.base.text.Printable;
import bench.check.KeyAccess;
import bench.check.MissedWrite;
import bench.check.Phrases;
import bench.check.RequestExpectation;
import bench.check.Violation.Clients;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;

/**
 * A request together with its outcome: a reply, an error or a timeout. A {@link QuietRun}, which has no faults and
 * sends one request at a time, is a sequence of these.
 *
 * @param end the completion of the request's operation in the history
 */
public record Exchange(Request request, Op end) {

    /** Makes an exchange from an invocation, whose value must be a {@link RequestExpectation}, and its completion. */
    public static Exchange of(String node, Op invocation, Op completion) {
        Map<?, ?> body = (Map<?, ?>) RequestExpectation.of(invocation.value()).body();
        return new Exchange(new Request(node, body, invocation.time()), completion);
    }

    public String node() {
        return request.node();
    }

    /** Returns the body of the reply, which may be an error. It is an empty map if no reply came in time. */
    public Map<?, ?> reply() {
        if (end.error() instanceof OpError.Reply error) {
            return error.body();
        }
        return end.isOk() ? (Map<?, ?>) end.value() : Map.of();
    }

    /**
     * Whether the node has given an answer, right or wrong. Two errors count as answers, too: that a key does not
     * exist, and that a compare-and-set has found another value.
     */
    public boolean isAnswered() {
        return end.isOk() || end.hasError(OpError.KEY_DOES_NOT_EXIST) || end.hasError(OpError.PRECONDITION_FAILED);
    }

    /** Whether the node has said that it is unavailable, as a follower does, or a node that waits for an election. */
    public boolean isRefused() {
        return end.error() != null && end.error().isUnavailable();
    }

    /** Returns a write of this exchange as one that a later exchange has missed. */
    MissedWrite missedBy(Exchange read, KeyAccess write) {
        return new MissedWrite(end, write, new MissedWrite.Read(read.end));
    }

    /** Returns a text such as {@code n1: add {"delta":3}}. */
    String describeRequest() {
        return node() + ": " + describe(request.body());
    }

    /** Returns a text such as {@code read_ok {"value":3}}, or "nothing" after a timeout. */
    public String describeReply(Clients clients) {
        if (end.error() instanceof OpError.Reply) {
            return describe(clients.errorReply(end));
        }
        return end.error() instanceof OpError.Timeout ? "nothing" : describe(reply());
    }

    /** Returns the type of a message, followed by its other fields, if it has any. */
    private static String describe(Map<?, ?> body) {
        Map<?, ?> fields = new LinkedHashMap<>(body);
        String type = Phrases.plain(fields.remove("type"));
        return fields.isEmpty() ? type : type + " " + Printable.brief(Json.write(fields));
    }
}
