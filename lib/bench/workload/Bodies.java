package bench.workload;

import module java.base;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts between a user's records, in a JUnit test or a workload file, and the JSON bodies of messages.
 *
 * <p>The rules are those of the helper library {@code Maelstrom.java}, so that a user can reuse a node's records. They
 * are repeated here because the helper is in the unnamed package, which Java does not let other packages import.
 */
public final class Bodies {

    /** Uses snake_case for fields. It rejects a missing field, and a 1.5 or a "1" where an integer belongs. */
    public static final JsonMapper JSON =
            JsonMapper.builder()
                    .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                    .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
                    .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                    .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
                    .build();

    /** Matches the end of one word and the start of the next in CamelCase, such as "dO" in "ReadOk". */
    private static final Pattern WORD_BOUNDARY = Pattern.compile("(?<end>[a-z0-9])(?<start>[A-Z])");

    private Bodies() {}

    /** Returns the message type for a record class: its name in snake_case, as {@code read_ok} for {@code ReadOk}. */
    public static String typeOf(Class<? extends Record> message) {
        return WORD_BOUNDARY.matcher(message.getSimpleName()).replaceAll("${end}_${start}").toLowerCase(Locale.ROOT);
    }

    /** Returns a body with the record's components and its {@code type}. */
    public static ObjectNode encode(Record message) {
        return JSON.<ObjectNode>valueToTree(message).put("type", typeOf(message.getClass()));
    }

    /** Converts a body to a record. Throws an {@link AssertionError}, which fails the test, if they do not fit. */
    public static <R> R decode(JsonNode body, Class<R> type) {
        try {
            return JSON.readValue(body.toString(), type);
        } catch (JacksonException e) {
            throw new AssertionError(body + " is not a valid " + type.getSimpleName() + ": " + e.getOriginalMessage());
        }
    }
}
