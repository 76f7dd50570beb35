package bench.history;

import module java.base;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reorders the keys of large JSON objects, as upstream Maelstrom does to each message that it passes on.
 *
 * <p>Upstream parses an object into a Clojure map, which is a hash map if it has more than 8 keys. The order here is
 * not Clojure's. But it, too, depends only on the set of keys, so a node may rely on equal objects arriving alike.
 */
final class KeyOrder {

    private static final int MAX_KEYS_IN_ORDER = 8;

    /** Multiplying by this (2^32 divided by the golden ratio) scatters the hash codes of keys like "1" and "2". */
    private static final int SCATTER = 0x9E3779B9;

    private KeyOrder() {}

    /** Whether the text of a value has enough keys for a large object. This is much quicker than parsing it. */
    static boolean mayChange(String text) {
        int colon = -1;
        for (int keys = 0; keys <= MAX_KEYS_IN_ORDER; keys++) {
            colon = text.indexOf(':', colon + 1);
            if (colon < 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns an object as its receiver gets it. That is the very same tree if it has no large object at any depth. */
    static ObjectNode apply(ObjectNode json) {
        return hasLargeObject(json) ? (ObjectNode) reorder(json) : json;
    }

    private static boolean hasLargeObject(JsonNode json) {
        if (isLargeObject(json)) {
            return true;
        }
        for (JsonNode part : json.values()) {
            if (part.isContainer() && hasLargeObject(part)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isLargeObject(JsonNode json) {
        return json.isObject() && json.size() > MAX_KEYS_IN_ORDER;
    }

    private static JsonNode reorder(JsonNode json) {
        if (json instanceof ArrayNode array) {
            List<JsonNode> items = new ArrayList<>(array.values());
            items.replaceAll(KeyOrder::reorder);
            return new ArrayNode(JsonNodeFactory.instance, items);
        }
        if (!json.isObject()) {
            return json;
        }
        List<String> keys = new ArrayList<>(json.propertyNames());
        if (isLargeObject(json)) {
            keys.sort(KeyOrder::compare);
        }
        ObjectNode copy = JsonNodeFactory.instance.objectNode();
        for (String key : keys) {
            copy.set(key, reorder(json.get(key)));
        }
        return copy;
    }

    private static int compare(String first, String second) {
        int byHash = Integer.compare(first.hashCode() * SCATTER, second.hashCode() * SCATTER);
        return byHash != 0 ? byHash : first.compareTo(second);
    }
}
