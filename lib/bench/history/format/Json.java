package bench.history.format;

import module java.base;
import bench.history.Op;
import bench.history.OpError;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes and reads the plain values of a history as JSON, the notation of nodes and clients, in which the text "1"
 * differs from the number 1. {@link Op} lists these values.
 */
public final class Json {

    private static final char DELETE = 0x7f;
    private static final char LAST_CONTROL = 0x9f;

    private Json() {
    }

    public static String write(Object value) {
        StringBuilder out = new StringBuilder();
        write(value, out);
        return out.toString();
    }

    /** The same for people, on several lines. */
    public static String print(Object value) {
        return JsonMapper.shared().readTree(write(value)).toPrettyString();
    }

    static void write(Object value, StringBuilder out) {
        if (value instanceof Long number) { // the most frequent values are not worth a switch
            out.append(number.longValue());
        } else if (value instanceof String text) {
            quote(text, out);
        } else if (value instanceof Keyword keyword) {
            quote(keyword.name(), out);
        } else if (value instanceof List<?> items) {
            out.append('[');
            for (int i = 0, size = items.size(); i < size; i++) {
                write(items.get(i), i == 0 ? out : out.append(','));
            }
            out.append(']');
        } else {
            writeOther(value, out);
        }
    }

    private static void writeOther(Object value, StringBuilder out) {
        switch (value) {
            case Enum<?> constant -> quote(constant.toString(), out);
            case Map<?, ?> map -> join("{", map.entrySet(), ",", "}", out, entry -> {
                quote(entry.getKey() instanceof Keyword key ? key.name() : String.valueOf(entry.getKey()), out);
                out.append(':');
                write(entry.getValue(), out);
            });
            case Collection<?> items -> write(new ArrayList<>(items), out);
            case Op op -> write(Edn.read(Edn.write(op)), out); // the same fields as in EDN
            case OpError error -> write(error.value(), out);
            case Double number when !Double.isFinite(number) -> quote(number.toString(), out); // from a node's 1e400
            case null, default -> out.append(value); // null, numbers and booleans print as JSON already
        }
    }

    static <T> void join(String start, Collection<T> items, String separator, String end, StringBuilder out,
                         Consumer<T> write) {
        String before = start;
        for (T item : items) {
            out.append(before);
            write.accept(item);
            before = separator;
        }
        out.append(items.isEmpty() ? start + end : end);
    }

    /** Appends a string in quotes that is safe for a terminal and can be stored as UTF-8. */
    public static void quote(String text, StringBuilder out) {
        if (needsNoEscape(text)) {
            out.append('"').append(text).append('"');
        } else if (!quoteAscii(text, out)) {
            quoteAny(text, out);
        }
    }

    /** The short way for a logged message, which is full of quotes. Returns false unless it is printable ASCII. */
    private static boolean quoteAscii(String text, StringBuilder out) {
        byte[] quoted = new byte[2 * text.length()];
        int length = 0;
        for (char c : text.toCharArray()) {
            if (c < ' ' || c >= DELETE) {
                return false;
            } else if (c == '"' || c == '\\') {
                quoted[length++] = '\\';
            }
            quoted[length++] = (byte) c;
        }
        out.append('"').append(new String(quoted, 0, length, StandardCharsets.ISO_8859_1)).append('"');
        return true;
    }

    private static void quoteAny(String text, StringBuilder out) {
        out.append('"');
        int plainStart = 0;
        for (int i = plainUntil(text, 0); i < text.length(); i = plainUntil(text, plainStart)) {
            int c = text.codePointAt(i);
            out.append(text, plainStart, i);
            plainStart = i + Character.charCount(c);
            switch (c) {
                case '"' -> out.append("\\\"");
                case '\\' -> out.append("\\\\");
                case '\n' -> out.append("\\n");
                case '\r' -> out.append("\\r");
                case '\t' -> out.append("\\t");
                default -> {
                    if (isPlain(c)) {
                        out.appendCodePoint(c);
                    } else {
                        out.append("\\u%04x".formatted(c));
                    }
                }
            }
        }
        out.append(text, plainStart, text.length()).append('"');
    }

    /** Whether a text is printable ASCII without quotes and backslashes, as most are. */
    static boolean needsNoEscape(String text) {
        return plainUntil(text, 0) == text.length();
    }

    private static int plainUntil(String text, int start) {
        for (int i = start; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ' || c >= DELETE || c == '"' || c == '\\') {
                return i;
            }
        }
        return text.length();
    }

    private static boolean isPlain(int c) {
        boolean isControl = c < ' ' || c >= DELETE && c <= LAST_CONTROL;
        boolean isLoneSurrogate = c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE;
        return !isControl && !isLoneSurrogate;
    }

    /** Parses the body of a message. */
    public static JsonNode tree(String body) {
        JsonNode plain = PlainJsonReader.read(body).orElse(null);
        return plain != null ? plain : JsonMapper.shared().readTree(body);
    }

    /** Integers become a Long or a BigInteger, other numbers a Double. */
    public static Object read(JsonNode json) {
        return switch (json.getNodeType()) {
            case ARRAY -> {
                List<Object> items = new ArrayList<>(json.size());
                for (int i = 0; i < json.size(); i++) {
                    items.add(read(json.get(i)));
                }
                yield items;
            }
            case OBJECT -> {
                Map<String, Object> map = new LinkedHashMap<>();
                json.forEachEntry((name, value) -> map.put(name, read(value)));
                yield map;
            }
            case NUMBER -> !json.isIntegralNumber() ? (Object) json.doubleValue()
                    : json.canConvertToLong() ? (Object) json.longValue() : json.bigIntegerValue();
            case BOOLEAN -> json.booleanValue();
            case NULL, MISSING -> null;
            default -> json.stringValue();
        };
    }
}
