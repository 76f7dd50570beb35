import module java.base;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The network of a {@link HandHeldNode}, without latency. What the node sends to n1 comes back as a message of n1, and
 * what it sends to n2 is lost. All stores are one linearizable map.
 */
final class LoopbackNetwork {

    private static final JsonMapper JSON = JsonMapper.shared();

    private final Map<String, JsonNode> store = new HashMap<>();
    private Map<String, JsonNode> storeBefore = Map.of();
    private long timestamp;

    /** Delivers messages until the node sends no more. A service's reply arrives before it takes the next request. */
    void deliver(HandHeldNode node) {
        Queue<String> lines = new ArrayDeque<>(node.sentLines());
        while (!lines.isEmpty()) {
            JsonNode message = JSON.readTree(lines.poll());
            String dest = message.get("dest").asString();
            JsonNode body = message.get("body");
            if (dest.equals("n1")) {
                node.receive(dest, body.toString().replace("'", "")); // HandHeldNode takes ' for a quote
            } else if (!dest.equals("n2")) {
                node.receive(dest, serve(body).set("in_reply_to", body.get("msg_id")).toString());
            }
            lines.addAll(node.sentLines());
        }
    }

    /** The value of a key as JSON, or null. */
    String stored(String key) {
        return Objects.toString(store.get(key), null);
    }

    /** The value of a key before the last request to a service. */
    String storedBefore(String key) {
        return Objects.toString(storeBefore.get(key), null);
    }

    long timestamp() {
        return timestamp;
    }

    private ObjectNode serve(JsonNode request) {
        storeBefore = Map.copyOf(store);
        String type = request.get("type").asString();
        String key = request.path("key").asString("");
        ObjectNode ok = JSON.createObjectNode().put("type", type + "_ok");
        JsonNode old = store.get(key);
        if (type.equals("ts")) {
            return ok.put("ts", ++timestamp);
        }
        if (old == null && !type.equals("write") && !request.path("create_if_not_exists").asBoolean(false)) {
            return error(20);
        }
        if (type.equals("read")) {
            return ok.set("value", old);
        }
        if (type.equals("cas") && old != null && !old.equals(request.get("from"))) {
            return error(22);
        }
        store.put(key, request.get(type.equals("cas") ? "to" : "value"));
        return ok;
    }

    private static ObjectNode error(int code) {
        return JSON.createObjectNode().put("type", "error").put("code", code);
    }
}
