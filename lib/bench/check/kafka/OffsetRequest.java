package bench.check.kafka;

import module java.base;
import bench.history.Event;
import bench.history.Op;
import tools.jackson.databind.JsonNode;

/** A client's request to commit or to list offsets, with what has become of it so far. */
final class OffsetRequest {

    static final String COMMIT = "commit_offsets";
    static final String LIST = "list_committed_offsets";

    /** Later than any real time, so a commit that is still open counts as ending after everything else. */
    private static final long NOT_ACKNOWLEDGED = Long.MAX_VALUE;

    final Event.Send message;
    final JsonNode body;
    final long sentNanos;

    private long acknowledgedNanos = NOT_ACKNOWLEDGED;
    private List<Op> completion = List.of();

    OffsetRequest(Event.Send message, long sentNanos) {
        this.message = message;
        this.body = message.body().json();
        this.sentNanos = sentNanos;
    }

    String client() {
        return message.src();
    }

    String node() {
        return message.dest();
    }

    String type() {
        return body.path("type").asString("");
    }

    void acknowledge(long nanos) {
        acknowledgedNanos = nanos;
    }

    boolean isAcknowledged() {
        return acknowledgedNanos != NOT_ACKNOWLEDGED;
    }

    /** Returns when the node acknowledged this commit, or {@link Long#MAX_VALUE} if it has not. */
    long acknowledgedNanos() {
        return acknowledgedNanos;
    }

    /** Notes the end of the operation that sent this request. A poll sends commits, and an assign lists offsets. */
    void complete(Op end) {
        completion = List.of(end);
    }

    /** Returns the end of the operation that sent this request, or an empty list if none is known. */
    List<Op> completion() {
        return completion;
    }
}
