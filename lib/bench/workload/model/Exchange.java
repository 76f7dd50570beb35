package bench.workload.model;

import module java.base;
import bench.base.text.Printable;
import bench.check.Phrases;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;

/** A request of the quiet run, and the operation with which it has ended. */
record Exchange(String node, Map<String, Object> request, Op end) {

    /** Empty if none came in time. */
    Map<?, ?> reply() {
        if (end.error() instanceof OpError.Reply(int code, String text)) {
            return QuietClient.body("error", "code", (long) code, "text", text);
        }
        return end.isOk() ? (Map<?, ?>) end.value() : Map.of();
    }

    String describeRequest() {
        return node + ": " + describe(request);
    }

    String describeReply() {
        return end.error() instanceof OpError.Timeout ? "nothing" : describe(reply());
    }

    private static String describe(Map<?, ?> body) {
        Map<?, ?> fields = new LinkedHashMap<>(body);
        String type = Phrases.plain(fields.remove("type"));
        return fields.isEmpty() ? type : type + " " + Printable.brief(Json.write(fields));
    }
}
