package bench.history.format;

import module java.base;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the lines that nodes nearly always print: one JSON object of integers and ASCII strings without escapes. It
 * gives the same tree as Jackson in half the time, and the text of the body if that needs no rewriting. Any other line,
 * valid or not, is left to Jackson.
 */
public final class PlainJsonReader {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    /** Any number with this many digits fits into a long. */
    private static final int MOST_DIGITS = 18;
    /** Far below Jackson's limits on nesting and on the length of a name, and below what overflows the stack. */
    private static final int MOST_DEPTH = 100;
    private static final int LONGEST_NAME = 1_000;

    private final String text;
    private final byte[] bytes;
    private int position;
    private boolean hasSpaces;
    private String body;

    /** @param body the field {@code body} as {@link MessageText} would write it; null if the line differs from that */
    public record Line(ObjectNode json, String body) {
    }

    private PlainJsonReader(String text) {
        this.text = text;
        this.bytes = text.getBytes(StandardCharsets.UTF_8); // until the first byte beyond ASCII, positions are equal
    }

    /** Empty if the line is not plain. */
    public static Optional<Line> read(String text) {
        PlainJsonReader reader = new PlainJsonReader(text);
        ObjectNode json = reader.skip('{') ? reader.object(1) : null;
        return json == null || reader.position < reader.bytes.length ? Optional.empty()
                : Optional.of(new Line(json, reader.hasSpaces ? null : reader.body));
    }

    // Each of the following methods returns null if what it finds is not plain.

    private JsonNode value(int depth) {
        if (skip('"')) {
            String string = string();
            return string == null ? null : NODES.stringNode(string);
        } else if (skip('[')) {
            return depth < MOST_DEPTH ? array(depth + 1) : null;
        } else if (skip('{')) {
            return depth < MOST_DEPTH ? object(depth + 1) : null;
        }
        return switch (peek()) {
            case 'n' -> literal("null", NODES.nullNode());
            case 't' -> literal("true", NODES.booleanNode(true));
            case 'f' -> literal("false", NODES.booleanNode(false));
            default -> integer();
        };
    }

    /** A name that occurs twice is not plain, because Maelstrom passes on only its last value. */
    private ObjectNode object(int depth) {
        ObjectNode object = NODES.objectNode();
        if (skip('}')) {
            return object;
        }
        do {
            String name = skip('"') ? string() : null;
            if (name == null || name.length() > LONGEST_NAME || !skip(':')) {
                return null;
            }
            int start = position;
            JsonNode value = value(depth);
            if (value == null || object.replace(name, value) != null) {
                return null;
            } else if (depth == 1 && name.equals("body") && value.isObject()) {
                body = text.substring(start, position);
            }
        } while (skip(','));
        return skip('}') ? object : null;
    }

    private ArrayNode array(int depth) {
        ArrayNode array = NODES.arrayNode();
        if (skip(']')) {
            return array;
        }
        do {
            JsonNode item = value(depth);
            if (item == null) {
                return null;
            }
            array.add(item);
        } while (skip(','));
        return skip(']') ? array : null;
    }

    private String string() {
        int start = position;
        for (byte next = peek(); next != '"'; next = peek()) {
            if (next < ' ' || next == '\\') { // bytes beyond ASCII are negative
                return null;
            }
            position++;
        }
        return text.substring(start, position++);
    }

    /** A fraction or an exponent is left behind, and the caller finds no comma there. */
    private JsonNode integer() {
        boolean isNegative = skip('-');
        int start = position;
        long number = 0;
        for (byte next = peek(); next >= '0' && next <= '9'; next = peek()) {
            number = 10 * number + (isNegative ? '0' - next : next - '0');
            position++;
        }
        int digits = position - start;
        if (digits == 0 || digits > MOST_DIGITS || bytes[start] == '0' && (digits > 1 || isNegative)) {
            return null;
        }
        return number == (int) number ? NODES.numberNode((int) number) : NODES.numberNode(number);
    }

    private JsonNode literal(String word, JsonNode value) {
        boolean isThere = text.startsWith(word, position);
        position += word.length();
        return isThere ? value : null;
    }

    /** Skips spaces, and then this character if it is next. */
    private boolean skip(char expected) {
        while (peek() == ' ') {
            hasSpaces = true;
            position++;
        }
        boolean isNext = peek() == expected;
        position += isNext ? 1 : 0;
        return isNext;
    }

    /** The next byte; 0 at the end. */
    private byte peek() {
        return position < bytes.length ? bytes[position] : 0;
    }
}
