package bench.testkit;

import module java.base;
import bench.history.Event;
import bench.history.format.Json;
import tools.jackson.databind.JsonNode;

/**
 * A message between the nodes or services of a {@link Cluster}.
 *
 * @param time when it was sent, in virtual time since the cluster's start
 */
public record SentMessage(Duration time, String src, String dest, JsonNode body) {

    static SentMessage of(long nanos, Event.Send send) {
        return new SentMessage(Duration.ofNanos(nanos), send.src(), send.dest(), Json.tree(send.body()));
    }

    public String type() {
        return body.path("type").asString("");
    }

    /** The body as a record, which may leave fields out. */
    public <R extends Record> R as(Class<R> type) {
        return Bodies.decode(body, type);
    }
}
