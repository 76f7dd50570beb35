package bench.report.explain;

import module java.base;
import bench.history.Op;
import bench.history.format.Json;
import bench.net.Header;
import tools.jackson.databind.JsonNode;

/**
 * A client's request to store a value: a broadcast, or one write of a transaction. Keys and values are in JSON.
 *
 * @param origin the node that got the request
 * @param nanos  when the client sent it
 * @param key    empty for a broadcast
 */
record ClientWrite(String origin, long nanos, Optional<String> key, String value) {

    private static final Pattern NUMBER = Pattern.compile("-?\\d+");
    private static final Pattern QUOTED_NODE_NAME = Pattern.compile("\"n\\d+\"");

    /** Returns the writes in a run's history, the oldest first. */
    static List<ClientWrite> allIn(Run run) {
        List<ClientWrite> writes = new ArrayList<>();
        for (Op invocation : run.history.clientOps().filter(Op::isInvoke).toList()) {
            String origin = run.nodeOf(invocation);
            if (origin == null) {
                continue;
            }
            JsonNode message = argument(invocation, "broadcast", "message");
            if (!message.isMissingNode()) {
                writes.add(new ClientWrite(origin, invocation.time(), Optional.empty(), message.toString()));
            }
            for (JsonNode step : argument(invocation, "txn", "txn")) {
                if (isWrite(step)) {
                    Optional<String> key = Optional.of(step.path(1).toString());
                    writes.add(new ClientWrite(origin, invocation.time(), key, step.path(2).toString()));
                }
            }
        }
        return writes;
    }

    /**
     * Returns the argument of a request of this type, or a missing node for any other request. The argument is the
     * value of a workload's operation. An operation of the quiet run has the whole request, with it in this field.
     */
    private static JsonNode argument(Op invocation, String type, String field) {
        JsonNode value = Json.tree(Json.write(invocation.value()));
        return invocation.f().equals(type) ? value : value.path("body").path(field);
    }

    /** Whether a step of a transaction, such as {@code ["w", 0, 5]}, writes. */
    static boolean isWrite(JsonNode step) {
        return step.path(0).toString().equals("\"w\"");
    }

    boolean hasKey(String wanted) {
        return key.equals(Optional.of(wanted));
    }

    /** Whether a message seems to carry this write: its body has the value's number, and the key's if there is one. */
    boolean isIn(String body) {
        if (!body.contains(value)) {
            return false;
        }
        Set<String> numbers = new HashSet<>();
        for (Map.Entry<String, JsonNode> field : Json.tree(body).properties()) {
            if (!Header.NAMES.contains(field.getKey())) {
                String withoutNodeNames = QUOTED_NODE_NAME.matcher(field.getValue().toString()).replaceAll("");
                NUMBER.matcher(withoutNodeNames).results().forEach(number -> numbers.add(number.group()));
            }
        }
        boolean hasKey = key.isEmpty() || numbers.contains(key.get());
        return hasKey && numbers.contains(value);
    }
}
