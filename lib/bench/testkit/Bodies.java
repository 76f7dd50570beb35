package bench.testkit;

import module java.base;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Converts between records and message bodies by the rules of the helper, which no package can import. */
final class Bodies {

    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                    .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
                    .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                    .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
                    .build();

    private Bodies() {}

    /** {@code ReadOk} is {@code read_ok}. */
    static String typeOf(Class<? extends Record> message) {
        return message.getSimpleName().replaceAll("([a-z0-9])([A-Z])", "$1_$2").toLowerCase(Locale.ROOT);
    }

    static ObjectNode encode(Record message) {
        return JSON.<ObjectNode>valueToTree(message).put("type", typeOf(message.getClass()));
    }

    static <R> R decode(JsonNode body, Class<R> type) {
        try {
            return JSON.readValue(body.toString(), type);
        } catch (JacksonException e) {
            throw new AssertionError(body + " is not a valid " + type.getSimpleName() + ": " + e.getOriginalMessage());
        }
    }
}
