package bench.workload.model;

import module java.base;
import bench.base.text.Printable;
import bench.check.Phrases;
import bench.check.RequestExpectation;
import bench.check.Violation.Clients;
import bench.check.linear.RegisterCall;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;

/** A request of the quiet run, and the operation with which it has ended. */
public record Exchange(Request request, Op end) {

    /** @param begin the invocation of a {@link RequestExpectation} */
    public static Exchange of(String node, Op begin, Op end) {
        return new Exchange(
                new Request(node, (Map<?, ?>) RequestExpectation.of(begin.value()).body(), begin.time()), end);
    }

    String node() {
        return request.node();
    }

    /** Empty if none came in time. */
    Map<?, ?> reply() {
        if (end.error() instanceof OpError.Reply(int code, String text)) {
            return QuietClient.body("error", "code", (long) code, "text", text);
        }
        return end.isOk() ? (Map<?, ?>) end.value() : Map.of();
    }

    /** Two errors are answers, too: that a key is missing, and that it has another value. */
    public boolean isAnswered() {
        return end.isOk() || hasError(RegisterCall.NO_SUCH_KEY) || hasError(RegisterCall.PRECONDITION_FAILED);
    }

    /** Whether the reply is the error of a follower, or of a node that waits for an election. */
    public boolean isRefused() {
        return end.error() != null && end.error().isUnavailable();
    }

    private boolean hasError(long code) {
        return end.error() instanceof OpError.Reply error && error.code() == code;
    }

    String describeRequest() {
        return node() + ": " + describe(request.body());
    }

    public String describeReply(Clients clients) {
        if (end.error() instanceof OpError.Reply) {
            return describe(clients.errorReply(end));
        }
        return end.error() instanceof OpError.Timeout ? "nothing" : describe(reply());
    }

    private static String describe(Map<?, ?> body) {
        Map<?, ?> fields = new LinkedHashMap<>(body);
        String type = Phrases.plain(fields.remove("type"));
        return fields.isEmpty() ? type : type + " " + Printable.brief(Json.write(fields));
    }
}
