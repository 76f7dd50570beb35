package bench.workload.model;

import module java.base;

/** A request of the quiet run, with the node that got it and the time at which it was sent. */
public record Request(String node, Map<?, ?> body, long nanos) {

    String type() {
        return String.valueOf(body.get("type"));
    }

    /** Null if the body has no such field. */
    Object get(String field) {
        return body.get(field);
    }
}
