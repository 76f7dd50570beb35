package bench.history.format;

import module java.base;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.ObjectNode;

/** Copies the trees that {@link PlainJsonReader} can read. That takes less than half the time of parsing their text. */
public final class PlainTrees {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private PlainTrees() {
    }

    /** The tree that writing and parsing this one would give. Empty if it is not plain. */
    public static Optional<ObjectNode> copy(ObjectNode json) {
        return Optional.ofNullable(object(json, 1));
    }

    /** Whether JSON has this text in ASCII, and without escapes. */
    public static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (next < ' ' || next > '~' || next == '"' || next == '\\') {
                return false;
            }
        }
        return true;
    }

    // Each of the following methods returns null if what it finds is not plain.

    private static JsonNode value(JsonNode json, int depth) {
        return switch (json.getNodeType()) {
            case NULL, BOOLEAN -> json;
            case STRING -> isPlain(json.stringValue()) ? json : null;
            case NUMBER -> number(json);
            case ARRAY -> depth < PlainJsonReader.MAX_DEPTH ? array((ArrayNode) json, depth + 1) : null;
            case OBJECT -> depth < PlainJsonReader.MAX_DEPTH ? object((ObjectNode) json, depth + 1) : null;
            case BINARY, MISSING, POJO -> null;
        };
    }

    /** A parser gives an int for each number that fits into one. */
    private static JsonNode number(JsonNode json) {
        if (json instanceof LongNode number) {
            return number.canConvertToInt() ? NODES.numberNode(number.intValue()) : number;
        }
        return json.isInt() ? json : null;
    }

    private static ArrayNode array(ArrayNode json, int depth) {
        List<JsonNode> items = new ArrayList<>(json.size());
        for (JsonNode each : json) {
            JsonNode item = value(each, depth);
            if (item == null) {
                return null;
            }
            items.add(item);
        }
        return new ArrayNode(NODES, items);
    }

    private static ObjectNode object(ObjectNode json, int depth) {
        ObjectNode copy = NODES.objectNode();
        for (Map.Entry<String, JsonNode> field : json.properties()) {
            String name = field.getKey();
            JsonNode value = value(field.getValue(), depth);
            if (value == null || name.length() > PlainJsonReader.LONGEST_NAME || !isPlain(name)) {
                return null;
            }
            copy.set(name, value);
        }
        return copy;
    }
}
