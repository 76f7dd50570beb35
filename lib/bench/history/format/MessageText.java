package bench.history.format;

import module java.base;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Writes the body of a message exactly as {@link JsonNode#toString} does, without setting up a serializer for each
 * message. Whatever needs an escape or a format is left to Jackson.
 */
public final class MessageText {

    private static final int USUAL_LENGTH = 128;

    private MessageText() {
    }

    public static String of(JsonNode body) {
        StringBuilder out = new StringBuilder(USUAL_LENGTH);
        append(body, out);
        return out.toString();
    }

    private static void append(JsonNode json, StringBuilder out) {
        if (json instanceof IntNode || json instanceof LongNode) {
            out.append(json.longValue());
        } else if (json instanceof StringNode text) {
            append(text.stringValue(), out);
        } else if (json instanceof ArrayNode array) {
            out.append('[');
            for (int i = 0; i < array.size(); i++) {
                append(array.get(i), i == 0 ? out : out.append(','));
            }
            out.append(']');
        } else if (json instanceof ObjectNode object) {
            int start = out.append('{').length();
            for (Map.Entry<String, JsonNode> field : object.properties()) {
                append(field.getKey(), out.length() == start ? out : out.append(','));
                append(field.getValue(), out.append(':'));
            }
            out.append('}');
        } else { // a missing value is empty on its own, but null inside a body
            out.append(json.isNull() || json.isMissingNode() ? "null" : json.toString());
        }
    }

    private static void append(String text, StringBuilder out) {
        if (Json.needsNoEscape(text)) {
            out.append('"').append(text).append('"');
        } else {
            out.append(StringNode.valueOf(text).toString());
        }
    }
}
