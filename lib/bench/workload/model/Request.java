package bench.workload.model;

import module java.base;

/**
 * A request that the client of the quiet run (a test without faults that sends one request at a time) has sent.
 *
 * @param node  the node that it was sent to
 * @param body  its JSON body, in which whole numbers are {@link Long}s
 * @param nanos when it was sent
 */
public record Request(String node, Map<?, ?> body, long nanos) {

    String type() {
        return String.valueOf(body.get("type"));
    }

    /** Returns a field of the body, or null if there is no such field. */
    Object get(String field) {
        return body.get(field);
    }
}
