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
            for (TransactionStep step : TransactionStep.allIn(argument(invocation, "txn", "txn"))) {
                if (step.isWrite()) {
                    writes.add(new ClientWrite(origin, invocation.time(), Optional.of(step.key()), step.value()));
                }
            }
        }
        return writes;
    }

    /**
     * Returns the argument of a request of this type, or a missing node for any other request. A workload's operation
     * has the argument as its value. An operation of the quiet run has the whole request as its value, and the argument
     * is this field of the request's body.
     */
    private static JsonNode argument(Op invocation, String type, String field) {
        JsonNode value = Json.tree(Json.write(invocation.value()));
        return invocation.f().equals(type) ? value : value.path("body").path(field);
    }

    boolean hasKey(String wanted) {
        return key.equals(Optional.of(wanted));
    }

    /** Whether a message seems to carry this write: its body has the value's number, and the key's if there is one. */
    boolean isIn(String body) {
        if (!body.contains(value)) {
            return false; // saves parsing the body
        }
        Set<String> numbers = numbersInPayload(body);
        return numbers.contains(value) && (key.isEmpty() || numbers.contains(key.get()));
    }

    /** Returns the numbers in a body, also those within strings. Ids of messages and names of nodes do not count. */
    private static Set<String> numbersInPayload(String body) {
        Set<String> numbers = new HashSet<>();
        for (Map.Entry<String, JsonNode> field : Json.tree(body).properties()) {
            if (!Header.NAMES.contains(field.getKey())) {
                String withoutNodeNames = QUOTED_NODE_NAME.matcher(field.getValue().toString()).replaceAll("");
                NUMBER.matcher(withoutNodeNames).results().forEach(number -> numbers.add(number.group()));
            }
        }
        return numbers;
    }
}
