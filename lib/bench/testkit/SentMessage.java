package bench.testkit;

import module java.base;
import bench.history.Event;
import bench.workload.Bodies;
import tools.jackson.databind.JsonNode;

/**
 * A message between the nodes or services of a {@link Cluster}.
 *
 * @param time when it was sent, in virtual time since the cluster's start
 */
public record SentMessage(Duration time, String src, String dest, JsonNode body) {

    static SentMessage of(long nanos, Event.Send send) {
        return new SentMessage(Duration.ofNanos(nanos), send.src(), send.dest(), send.body().json().deepCopy());
    }

    /** Returns the body's {@code type}, or an empty string if it has none. */
    public String type() {
        return body.path("type").asString("");
    }

    /** Returns the body as a record. The record need not have all fields of the body. */
    public <R extends Record> R as(Class<R> type) {
        return Bodies.decode(body, type);
    }
}
