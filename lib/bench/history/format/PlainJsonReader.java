package bench.history.format;

import module java.base;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the lines that nodes nearly always print: one JSON object of integers and ASCII strings without escapes. It
 * gives the same tree as Jackson in a third of the time, and can check the body of a message without building its
 * tree. Any other line, valid or not, is left to Jackson.
 *
 * <p>It pays for nodes that are processes. With Jackson alone, {@code maelstrom challenge 3d
 * tests/benchmarks/nodes/all_levels.go --search-seed 1} takes 6 % more CPU time, and level 5c 10 % more. Scripts gain
 * little, because most of their messages are {@linkplain PlainTrees never parsed}.
 */
public final class PlainJsonReader {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** Stands for any valid value inside a body that is kept as text. */
    private static final JsonNode SKIPPED = NODES.missingNode();

    /** Those of the largest long. */
    private static final int MAX_DIGITS = 19;

    /** Far below Jackson's limits on nesting and on the length of a name, and below what overflows the stack. */
    static final int MAX_DEPTH = 100;

    static final int LONGEST_NAME = 1_000;

    /** The multiplier of the hash function FNV. */
    private static final long HASH_PRIME = 0x100000001b3L;

    private final String text;

    /** The text with a 0 behind it, which ends every loop. Until the first byte beyond ASCII, positions are equal. */
    private final byte[] bytes;

    private final boolean keepsBody;
    private int position;
    private boolean hasSpaces;
    private String body;

    /** Inside a body that is kept as text, a hash of each name with the position of its object. Otherwise null. */
    private NameHashes skippedNames;

    /**
     * A message, or an event of a journal.
     *
     * @param fields all that are not in {@code body}
     * @param body   the field of that name as {@link Json#text} would write it; null unless it is an object
     */
    public record Envelope(ObjectNode fields, String body) {}

    /** A set of numbers. Most bodies have so few names that an array is faster than a hash table. */
    private static final class NameHashes {
        private final long[] first = new long[8];
        private int count;
        private Set<Long> others;

        boolean add(long hash) {
            for (int i = 0; i < count; i++) {
                if (first[i] == hash) {
                    return false;
                }
            }
            if (count < first.length) {
                first[count++] = hash;
                return true;
            }
            others = others == null ? new HashSet<>() : others;
            return others.add(hash);
        }
    }

    private PlainJsonReader(String text, boolean keepsBody) {
        this.text = text;
        this.bytes = Arrays.copyOf(text.getBytes(StandardCharsets.UTF_8), text.length() + 1);
        this.keepsBody = keepsBody;
    }

    /** The whole tree of a line. Empty if the line is not plain. */
    public static Optional<ObjectNode> read(String text) {
        return new PlainJsonReader(text, false).line();
    }

    /** Reads a line, but keeps its body as text. Empty if the line is not plain. */
    public static Optional<Envelope> readEnvelope(String text) {
        PlainJsonReader reader = new PlainJsonReader(text, true);
        ObjectNode fields = reader.line().orElse(null);
        return fields == null || reader.body != null && fields.has("body")
                ? Optional.empty()
                : Optional.of(new Envelope(fields, reader.body));
    }

    private Optional<ObjectNode> line() {
        return value(0) instanceof ObjectNode json && position == text.length() ? Optional.of(json) : Optional.empty();
    }

    // Each of the following methods returns null or false if what it finds is not plain.

    private JsonNode value(int depth) {
        return switch (peek()) {
            case '"' -> string();
            case '[' -> depth < MAX_DEPTH ? array(depth + 1) : null;
            case '{' -> depth < MAX_DEPTH ? object(depth + 1) : null;
            case 'n' -> literal("null", NODES.nullNode());
            case 't' -> literal("true", NODES.booleanNode(true));
            case 'f' -> literal("false", NODES.booleanNode(false));
            default -> integer();
        };
    }

    private JsonNode object(int depth) {
        JsonNode object = skippedNames == null ? NODES.objectNode() : SKIPPED;
        int start = position++;
        if (skip('}')) {
            return object;
        }
        do {
            if (peek() != '"' || !field(object, start, depth)) {
                return null;
            }
        } while (skip(','));
        return skip('}') ? object : null;
    }

    /** A name that occurs twice is not plain, because Maelstrom passes on only its last value. */
    private boolean field(JsonNode object, int objectStart, int depth) {
        int start = position + 1;
        int end = skipString();
        if (end < 0 || end - start > LONGEST_NAME || !skip(':')) {
            return false;
        } else if (object == SKIPPED) {
            return skippedNames.add(hash(objectStart, start, end)) && value(depth) != null;
        }
        String name = text.substring(start, end);
        if (keepsBody && depth == 1 && peek() == '{' && name.equals("body")) {
            return body == null && keepBody();
        }
        JsonNode value = value(depth);
        return value != null && ((ObjectNode) object).replace(name, value) == null;
    }

    private long hash(int seed, int start, int end) {
        long hash = seed;
        for (int i = start; i < end; i++) {
            hash = hash * HASH_PRIME ^ bytes[i];
        }
        return hash;
    }

    private boolean keepBody() {
        int start = position;
        skippedNames = new NameHashes();
        if (value(1) == null) {
            return false;
        }
        skippedNames = null;
        body = hasSpaces ? withoutSpaces(start) : text.substring(start, position);
        return true;
    }

    /** Compacts what was read since then, in place. Python prints a space after each comma and colon. */
    private String withoutSpaces(int start) {
        int end = start;
        boolean isInString = false;
        for (int i = start; i < position; i++) {
            isInString ^= bytes[i] == '"';
            if (isInString || bytes[i] != ' ') {
                bytes[end++] = bytes[i];
            }
        }
        return new String(bytes, start, end - start, StandardCharsets.ISO_8859_1);
    }

    private JsonNode array(int depth) {
        JsonNode array = skippedNames == null ? NODES.arrayNode() : SKIPPED;
        position++;
        if (skip(']')) {
            return array;
        }
        do {
            JsonNode item = value(depth);
            if (item == null) {
                return null;
            } else if (array != SKIPPED) {
                ((ArrayNode) array).add(item);
            }
        } while (skip(','));
        return skip(']') ? array : null;
    }

    private JsonNode string() {
        int start = position + 1;
        int end = skipString();
        return end < 0 ? null : skippedNames == null ? NODES.stringNode(text.substring(start, end)) : SKIPPED;
    }

    /** Returns the position of the closing quote, or -1. */
    private int skipString() {
        int end = position + 1;
        for (byte next = bytes[end]; next != '"'; next = bytes[++end]) {
            if (next < ' ' || next == '\\') { // bytes beyond ASCII are negative
                return -1;
            }
        }
        position = end + 1;
        return end;
    }

    /** A fraction or an exponent is left behind, and the caller finds no comma there. */
    private JsonNode integer() {
        boolean isNegative = bytes[position] == '-';
        int start = isNegative ? position + 1 : position;
        int end = start;
        long magnitude = 0;
        for (byte next = bytes[end]; next >= '0' && next <= '9'; next = bytes[++end]) {
            magnitude = 10 * magnitude + next - '0';
        }
        position = end;
        int digits = end - start;
        if (digits == 0 || digits > MAX_DIGITS || magnitude < 0 || bytes[start] == '0' && (digits > 1 || isNegative)) {
            return null;
        } else if (skippedNames != null) {
            return SKIPPED;
        }
        long number = isNegative ? -magnitude : magnitude;
        return number == (int) number ? NODES.numberNode((int) number) : NODES.numberNode(number);
    }

    private JsonNode literal(String word, JsonNode value) {
        boolean isThere = text.startsWith(word, position);
        position += word.length();
        return isThere ? value : null;
    }

    /** Skips spaces, and then this character if it is next. */
    private boolean skip(char expected) {
        boolean isNext = bytes[position] == expected || peek() == expected;
        position += isNext ? 1 : 0;
        return isNext;
    }

    /** Skips spaces, and returns the byte behind them. */
    private byte peek() {
        while (bytes[position] == ' ') {
            hasSpaces = true;
            position++;
        }
        return bytes[position];
    }
}
