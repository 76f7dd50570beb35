package bench.history.format;

import module java.base;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A fast parser for the simple JSON that nodes nearly always print. A line is <em>plain</em> if it is one JSON object
 * whose numbers are all integers, whose strings are ASCII without escapes, and in which no object repeats a name. For
 * any other line, valid or not, this parser gives up, and the caller falls back to Jackson.
 *
 * <p>It builds the same tree as Jackson in a third of the time. It can also validate the body of a message and keep it
 * as text, without building a tree for it.
 *
 * <p>That pays off for nodes that run as separate processes. With Jackson alone, {@code maelstrom challenge 3d
 * tests/benchmarks/nodes/all_levels.go --search-seed 1} takes 6 % more CPU time, and level 5c 10 % more. JBang scripts
 * gain little, because most of their messages are {@linkplain PlainTrees never parsed}.
 */
public final class PlainJsonReader {

    /** The deepest nesting in a plain line: far below Jackson's limit, and below what would overflow the stack. */
    static final int MAX_DEPTH = 100;

    /** The length of the longest field name in a plain line: far below Jackson's limit. */
    static final int MAX_NAME_LENGTH = 1_000;

    /** The number of digits in {@link Long#MAX_VALUE}. */
    private static final int MAX_DIGITS = 19;

    /** The depth of the fields of the line's outermost object. */
    private static final int TOP_LEVEL = 1;

    /** The multiplier of the 64-bit FNV hash function. */
    private static final long FNV_PRIME = 0x100000001b3L;

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** The result for any valid value inside a body that is kept as text, for which no tree is built. */
    private static final JsonNode SKIPPED = NODES.missingNode();

    private final String text;

    /**
     * The text in UTF-8, followed by a zero byte that ends every loop without a bounds check. The parser gives up at
     * the first non-ASCII byte, so a position is the same in {@link #text} and in this array.
     */
    private final byte[] bytes;

    private final boolean keepsBodyAsText;

    /** The index of the next byte to read. */
    private int position;

    /** Whether a space between tokens has been skipped. */
    private boolean hasSpaces;

    /** The body, once it has been kept as text. Otherwise null. */
    private String body;

    /** While a body is being kept as text, the hashes of its field names, to detect duplicates. Otherwise null. */
    private HashedNames namesInBody;

    /**
     * A message or an event of a journal, with its body as text.
     *
     * @param fields the line's fields, without {@code body} if that is an object
     * @param body the field {@code body}, as {@link Json#text} would write it. Null if it is missing or not an object
     */
    public record Envelope(ObjectNode fields, String body) {}

    /** A set of hashes. Most bodies have so few names that searching an array is faster than a hash table. */
    private static final class HashedNames {

        private static final int ARRAY_CAPACITY = 8;

        private final long[] array = new long[ARRAY_CAPACITY];
        private int arraySize;

        /** The hashes that did not fit into the array. Null until there is one. */
        private Set<Long> overflow;

        /** Adds a hash. Returns false if the set already contains it. */
        boolean add(long hash) {
            for (int i = 0; i < arraySize; i++) {
                if (array[i] == hash) {
                    return false;
                }
            }
            if (arraySize < array.length) {
                array[arraySize++] = hash;
                return true;
            }
            if (overflow == null) {
                overflow = new HashSet<>();
            }
            return overflow.add(hash);
        }
    }

    private PlainJsonReader(String text, boolean keepsBodyAsText) {
        this.text = text;
        this.bytes = Arrays.copyOf(text.getBytes(StandardCharsets.UTF_8), text.length() + 1);
        this.keepsBodyAsText = keepsBodyAsText;
    }

    /** Returns the whole tree of a line. Empty if the line is not plain. */
    public static Optional<ObjectNode> read(String text) {
        boolean keepsBodyAsText = false;
        return Optional.ofNullable(new PlainJsonReader(text, keepsBodyAsText).readLine());
    }

    /** Reads a line, but keeps its field {@code body} as text. Empty if the line is not plain. */
    public static Optional<Envelope> readEnvelope(String text) {
        boolean keepsBodyAsText = true;
        PlainJsonReader reader = new PlainJsonReader(text, keepsBodyAsText);
        ObjectNode fields = reader.readLine();
        if (fields == null) {
            return Optional.empty();
        }
        boolean hasTwoBodies = reader.body != null && fields.has("body");
        return hasTwoBodies ? Optional.empty() : Optional.of(new Envelope(fields, reader.body));
    }

    // Each of the following read methods advances the position, and returns null or false if the input is not plain.
    // The parameter depth counts the arrays and objects that are open.

    private ObjectNode readLine() {
        JsonNode value = readValue(0);
        boolean isAtEnd = position == text.length();
        return isAtEnd && value instanceof ObjectNode object ? object : null;
    }

    private JsonNode readValue(int depth) {
        return switch (peek()) {
            case '"' -> readString();
            case '[' -> depth < MAX_DEPTH ? readArray(depth + 1) : null;
            case '{' -> depth < MAX_DEPTH ? readObject(depth + 1) : null;
            case 'n' -> readLiteral("null", NODES.nullNode());
            case 't' -> readLiteral("true", NODES.booleanNode(true));
            case 'f' -> readLiteral("false", NODES.booleanNode(false));
            default -> readInteger();
        };
    }

    private JsonNode readObject(int depth) {
        JsonNode object = buildsTree() ? NODES.objectNode() : SKIPPED;
        int objectStart = position;
        position++;
        if (consume('}')) {
            return object;
        }
        do {
            if (!readField(object, objectStart, depth)) {
                return null;
            }
        } while (consume(','));
        return consume('}') ? object : null;
    }

    /**
     * Reads a name and its value, and adds them to the object. A repeated name is not plain, because upstream Maelstrom
     * passes on only its last value.
     */
    private boolean readField(JsonNode object, int objectStart, int depth) {
        if (peek() != '"') {
            return false;
        }
        int nameStart = position + 1;
        int nameEnd = skipString();
        if (nameEnd < 0 || nameEnd - nameStart > MAX_NAME_LENGTH) {
            return false;
        }
        if (!consume(':')) {
            return false;
        }

        if (object == SKIPPED) {
            boolean isNewName = namesInBody.add(hashName(objectStart, nameStart, nameEnd));
            return isNewName && readValue(depth) != null;
        }

        String name = text.substring(nameStart, nameEnd);
        boolean isBodyToKeep = keepsBodyAsText && depth == TOP_LEVEL && peek() == '{' && name.equals("body");
        if (isBodyToKeep) {
            boolean isFirstBody = body == null;
            return isFirstBody && readBodyAsText();
        }

        JsonNode value = readValue(depth);
        if (value == null) {
            return false;
        }
        JsonNode earlierValue = ((ObjectNode) object).replace(name, value);
        return earlierValue == null;
    }

    /**
     * Hashes a field name together with the position of its object, so that different objects can use the same name. A
     * collision is harmless, because it only leaves the line to Jackson.
     */
    private long hashName(int objectStart, int nameStart, int nameEnd) {
        long hash = objectStart;
        for (int i = nameStart; i < nameEnd; i++) {
            hash = (hash * FNV_PRIME) ^ bytes[i];
        }
        return hash;
    }

    /** Validates the body without building its tree, and stores its text in {@link #body}. */
    private boolean readBodyAsText() {
        int start = position;
        namesInBody = new HashedNames();
        JsonNode value = readValue(TOP_LEVEL);
        if (value == null) {
            return false;
        }
        namesInBody = null;
        body = hasSpaces ? withoutSpaces(start) : text.substring(start, position);
        return true;
    }

    /** Whether values are turned into a tree. They are not while a body is being kept as text. */
    private boolean buildsTree() {
        return namesInBody == null;
    }

    /**
     * Returns the input from {@code start} to the current position, without the spaces between its tokens. Python
     * prints one after each comma and colon. This overwrites that part of {@link #bytes}, which is not read again.
     */
    private String withoutSpaces(int start) {
        int end = start;
        boolean isInString = false;
        for (int i = start; i < position; i++) {
            if (bytes[i] == '"') {
                isInString = !isInString;
            }
            if (isInString || bytes[i] != ' ') {
                bytes[end++] = bytes[i];
            }
        }
        return new String(bytes, start, end - start, StandardCharsets.ISO_8859_1);
    }

    private JsonNode readArray(int depth) {
        JsonNode array = buildsTree() ? NODES.arrayNode() : SKIPPED;
        position++;
        if (consume(']')) {
            return array;
        }
        do {
            JsonNode item = readValue(depth);
            if (item == null) {
                return null;
            }
            if (array != SKIPPED) {
                ((ArrayNode) array).add(item);
            }
        } while (consume(','));
        return consume(']') ? array : null;
    }

    private JsonNode readString() {
        int start = position + 1;
        int end = skipString();
        if (end < 0) {
            return null;
        }
        return buildsTree() ? NODES.stringNode(text.substring(start, end)) : SKIPPED;
    }

    /** Advances past a string, and returns the position of its closing quote. Returns -1 if it is not plain. */
    private int skipString() {
        int end = position + 1;
        for (byte next = bytes[end]; next != '"'; next = bytes[++end]) {
            if (next < ' ' || next == '\\') { // non-ASCII bytes are negative
                return -1;
            }
        }
        position = end + 1;
        return end;
    }

    /** Reads an integer. A fraction or an exponent stays unread, so the caller finds no comma there, and gives up. */
    private JsonNode readInteger() {
        boolean isNegative = bytes[position] == '-';
        int start = isNegative ? position + 1 : position;
        int end = start;
        long magnitude = 0;
        for (byte next = bytes[end]; next >= '0' && next <= '9'; next = bytes[++end]) {
            magnitude = 10 * magnitude + (next - '0');
        }
        position = end;

        int digits = end - start;
        boolean overflowsLong = digits > MAX_DIGITS || magnitude < 0;
        if (digits == 0 || overflowsLong) {
            return null;
        }
        boolean hasLeadingZero = bytes[start] == '0' && (digits > 1 || isNegative); // such as 007 or -0
        if (hasLeadingZero) {
            return null;
        }

        if (!buildsTree()) {
            return SKIPPED;
        }
        long number = isNegative ? -magnitude : magnitude;
        boolean fitsInInt = number == (int) number;
        return fitsInInt ? NODES.numberNode((int) number) : NODES.numberNode(number);
    }

    private JsonNode readLiteral(String literal, JsonNode value) {
        boolean matches = text.startsWith(literal, position);
        position += literal.length();
        return matches ? value : null;
    }

    /** Skips spaces, and then the expected character if it comes next. Returns whether it did. */
    private boolean consume(char expected) {
        boolean isNext = bytes[position] == expected || peek() == expected; // usually there is no space to skip
        if (isNext) {
            position++;
        }
        return isNext;
    }

    /** Skips spaces, and returns the next byte without consuming it. */
    private byte peek() {
        while (bytes[position] == ' ') {
            hasSpaces = true;
            position++;
        }
        return bytes[position];
    }
}
