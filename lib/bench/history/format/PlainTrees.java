package bench.history.format;

import module java.base;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Copies and compares JSON trees, so that a message of an in-process script need not be written as text and parsed
 * again. It handles only <em>plain</em> trees, which are those that {@link PlainJsonReader} can read: all numbers are
 * integers, and all strings are ASCII without escapes. For other trees, the caller goes through the text.
 *
 * <p>Without this class, {@code maelstrom challenge 3d broadcast.java --search-seed 1} takes 13 % more CPU time, and
 * leader_log.java at level 5c 9 % more. Without {@code PlainJsonReader} as well, both take 20 % more.
 */
public final class PlainTrees {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private PlainTrees() {}

    /** Returns the tree that writing and parsing this tree would give. Empty if the tree is not plain. */
    public static Optional<ObjectNode> copy(ObjectNode json) {
        int depth = 1;
        return Optional.ofNullable(copyObject(json, depth));
    }

    /** Whether a string has only printable ASCII characters, none of which needs an escape in JSON. */
    public static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ' || c > '~' || c == '"' || c == '\\') {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether a tree is plain, and would be written as the same text as an earlier result of {@link #copy}. Unlike in
     * {@link JsonNode#equals}, the order of fields matters, and a long can equal an int.
     */
    public static boolean haveSameText(JsonNode copy, JsonNode json) {
        if (copy instanceof ArrayNode copiedArray) {
            return json instanceof ArrayNode array && haveSameItems(copiedArray.values(), array.values());
        }
        if (copy instanceof ObjectNode copiedObject) {
            return json instanceof ObjectNode object && haveSameFields(copiedObject, object);
        }
        return copy.equals(json);
    }

    private static boolean haveSameFields(ObjectNode copy, ObjectNode json) {
        boolean haveSameNames = Arrays.equals(copy.propertyNames().toArray(), json.propertyNames().toArray());
        return haveSameNames && haveSameItems(copy.values(), json.values());
    }

    /** Whether both collections have the same text item by item. An int in a copy may stand for a long. */
    private static boolean haveSameItems(Collection<JsonNode> copies, Collection<JsonNode> originals) {
        if (copies.size() != originals.size()) {
            return false;
        }

        // The bench usually runs without the optimizing JIT compiler (C2), and iterators would take most of the time.
        Object[] copyArray = copies.toArray();
        Object[] originalArray = originals.toArray();
        for (int i = 0; i < copyArray.length; i++) {
            if (copyArray[i] instanceof IntNode copy && originalArray[i] instanceof LongNode original) {
                if (copy.intValue() != original.longValue()) {
                    return false;
                }
            } else if (!haveSameText((JsonNode) copyArray[i], (JsonNode) originalArray[i])) {
                return false;
            }
        }
        return true;
    }

    // Each of the following methods returns null if its input is not plain. Nodes without children are immutable, so
    // the copy shares them. The parameter depth counts the enclosing arrays and objects.

    private static JsonNode copyValue(JsonNode json, int depth) {
        return switch (json.getNodeType()) {
            case NULL, BOOLEAN -> json;
            case STRING -> isPlain(json.stringValue()) ? json : null;
            case NUMBER -> copyNumber(json);
            case ARRAY -> depth < PlainJsonReader.MAX_DEPTH ? copyArray((ArrayNode) json, depth + 1) : null;
            case OBJECT -> depth < PlainJsonReader.MAX_DEPTH ? copyObject((ObjectNode) json, depth + 1) : null;
            case BINARY, MISSING, POJO -> null;
        };
    }

    /** Copies an integer. A long that fits into an int becomes an int, as it would in a parser. */
    private static JsonNode copyNumber(JsonNode json) {
        if (json instanceof LongNode number) {
            return number.canConvertToInt() ? NODES.numberNode(number.intValue()) : number;
        }
        return json.isInt() ? json : null;
    }

    private static ArrayNode copyArray(ArrayNode json, int depth) {
        List<JsonNode> items = new ArrayList<>(json.values());
        Object[] originals = items.toArray();
        for (int i = 0; i < originals.length; i++) {
            if (originals[i] instanceof IntNode) {
                continue; // most long arrays contain only ints, which need no work
            }
            JsonNode item = copyValue((JsonNode) originals[i], depth);
            if (item == null) {
                return null;
            }
            items.set(i, item);
        }
        return new ArrayNode(NODES, items);
    }

    private static ObjectNode copyObject(ObjectNode json, int depth) {
        ObjectNode copy = NODES.objectNode();
        for (Map.Entry<String, JsonNode> field : json.properties()) {
            String name = field.getKey();
            JsonNode value = copyValue(field.getValue(), depth);
            if (value == null || name.length() > PlainJsonReader.MAX_NAME_LENGTH || !isPlain(name)) {
                return null;
            }
            copy.set(name, value);
        }
        return copy;
    }
}
