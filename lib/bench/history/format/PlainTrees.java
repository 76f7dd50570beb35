package bench.history.format;

import module java.base;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Copies and compares the trees that {@link PlainJsonReader} can read, so that a script's messages need not be parsed.
 * Without it, {@code maelstrom challenge 3d broadcast.java --search-seed 1} takes 13 % more CPU time, and
 * leader_log.java at 5c 9 % more. With neither class, both take 20 % more.
 */
public final class PlainTrees {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private PlainTrees() {}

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

    /**
     * Whether a tree is plain, and has the text of an earlier {@link #copy}. Unlike in {@code equals}, the order of
     * fields matters, and a long can equal an int.
     */
    public static boolean haveSameText(JsonNode copy, JsonNode json) {
        if (copy instanceof ArrayNode items) {
            return json instanceof ArrayNode others && haveSameItems(items.values(), others.values());
        } else if (copy instanceof ObjectNode fields) {
            return json instanceof ObjectNode others
                    && Arrays.equals(fields.propertyNames().toArray(), others.propertyNames().toArray())
                    && haveSameItems(fields.values(), others.values());
        }
        return copy.equals(json);
    }

    private static boolean haveSameItems(Collection<JsonNode> copies, Collection<JsonNode> originals) {
        if (copies.size() != originals.size()) {
            return false;
        }
        Object[] items = copies.toArray(); // without C2, iterators would take most of the time
        Object[] others = originals.toArray();
        for (int i = 0; i < items.length; i++) {
            boolean isSame =
                    items[i] instanceof IntNode number && others[i] instanceof LongNode other
                            ? number.intValue() == other.longValue()
                            : haveSameText((JsonNode) items[i], (JsonNode) others[i]);
            if (!isSame) {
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
        List<JsonNode> items = new ArrayList<>(json.values());
        Object[] originals = items.toArray();
        for (int i = 0; i < originals.length; i++) {
            if (!(originals[i] instanceof IntNode)) { // most long lists have only these, which need no copy
                JsonNode item = value((JsonNode) originals[i], depth);
                if (item == null) {
                    return null;
                }
                items.set(i, item);
            }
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
