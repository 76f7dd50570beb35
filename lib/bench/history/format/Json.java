package bench.history.format;

import module java.base;
import bench.history.Op;
import bench.history.OpError;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.io.JsonStringEncoder;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Writes and reads the plain values of a history as JSON, the notation of nodes and clients, in which the text "1"
 * differs from the number 1. {@link Op} lists these values.
 */
public final class Json {

    /** Jackson's default limits, without that on nesting. They are for text that the bench itself has written. */
    public static final StreamReadConstraints ANY_DEPTH =
            StreamReadConstraints.builder().maxNestingDepth(Integer.MAX_VALUE).build();

    /** Has no limit on nesting: a node's value may be at the reader's limit, and is written inside other values. */
    static final JsonMapper MAPPER = new JsonMapper(JsonFactory.builder().streamReadConstraints(ANY_DEPTH)
            .streamWriteConstraints(StreamWriteConstraints.builder().maxNestingDepth(Integer.MAX_VALUE).build())
            .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE).build());

    // Unlike the mapper, these two look up their serializer and deserializer only once.
    private static final ObjectWriter TREE_WRITER = MAPPER.writerFor(JsonNode.class);
    static final ObjectReader TREE_READER = MAPPER.readerFor(JsonNode.class);

    /** The control characters and lone surrogates that JSON allows in a string. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\x7f-\\x9f\\p{Cs}]");

    private Json() {
    }

    /** One line that is safe for a terminal and can be stored as UTF-8. */
    public static String write(Object value) {
        if (value instanceof Long number) { // reports ask for very many of them
            return number.toString();
        }
        StringWriter text = new StringWriter();
        try (JsonGenerator out = MAPPER.createGenerator(text)) {
            write(value, out);
        }
        return UNPRINTABLE.matcher(text.toString()).replaceAll(c -> "\\\\u%04x".formatted(c.group().codePointAt(0)));
    }

    /** The same for people, on several lines. */
    public static String print(Object value) {
        return JsonMapper.shared().readTree(write(value)).toPrettyString();
    }

    static void write(Object value, JsonGenerator out) {
        switch (value) {
            case null -> out.writeNull();
            case Long number -> out.writeNumber(number);
            case String text -> out.writeString(text);
            case Keyword keyword -> out.writeString(keyword.name());
            case Collection<?> items -> {
                out.writeStartArray();
                items.forEach(item -> write(item, out));
                out.writeEndArray();
            }
            case Map<?, ?> map -> {
                out.writeStartObject();
                map.forEach((key, item) ->
                        write(item, out.writeName(key instanceof Keyword word ? word.name() : String.valueOf(key))));
                out.writeEndObject();
            }
            case Op op -> write(Edn.read(Edn.write(op)), out); // the same fields as in EDN
            case OpError error -> write(error.value(), out);
            case Number _, Boolean _, JsonNode _ -> out.writePOJO(value);
            default -> out.writeString(value.toString());
        }
    }

    /** Appends a string in quotes. */
    public static void quote(String text, StringBuilder out) {
        JsonStringEncoder.getInstance().quoteAsString(text, out.append('"'));
        out.append('"');
    }

    /** The body of a message as compact text. */
    public static String text(JsonNode body) {
        return TREE_WRITER.writeValueAsString(body);
    }

    /** Parses the body of a message. */
    public static JsonNode tree(String body) {
        return TREE_READER.readValue(body);
    }

    /**
     * Returns the tree that writing and parsing this one would give. For example, a long of 5 becomes an int, and a
     * float becomes a double.
     *
     * @throws StreamConstraintsException if the tree is nested too deeply for these limits, or has too long a name
     */
    public static ObjectNode copyAsParsed(ObjectNode json, StreamReadConstraints limits) {
        return (ObjectNode) copyAsParsed(json, limits, 1);
    }

    /** Shares the strings, numbers and constants that parsing would not change, because those are immutable. */
    private static JsonNode copyAsParsed(JsonNode json, StreamReadConstraints limits, int depth) {
        if (json instanceof IntNode || json instanceof StringNode) {
            return json;
        } else if (json instanceof LongNode number) {
            return number.canConvertToInt() ? IntNode.valueOf(number.intValue()) : number;
        } else if (json instanceof ArrayNode array) {
            limits.validateNestingDepth(depth);
            List<JsonNode> items = new ArrayList<>(array.values());
            items.replaceAll(item -> copyAsParsed(item, limits, depth + 1));
            return new ArrayNode(JsonNodeFactory.instance, items);
        } else if (json instanceof ObjectNode object) {
            limits.validateNestingDepth(depth);
            ObjectNode copy = JsonNodeFactory.instance.objectNode();
            object.forEachEntry((name, value) -> {
                limits.validateNameLength(name.length());
                copy.set(name, copyAsParsed(value, limits, depth + 1));
            });
            return copy;
        } else if (json.isNull() || json.isBoolean() || json.isDouble() && Double.isFinite(json.doubleValue())) {
            return json;
        }
        // Jackson converts the rare rest, some in two rounds: 1e400 is read as infinity, which is written as a string.
        JsonNode parsed = tree(text(json));
        return parsed.isBigInteger() ? parsed : copyAsParsed(parsed, limits, depth);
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
