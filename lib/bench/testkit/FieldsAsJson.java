package bench.testkit;

import module java.base;
import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.introspect.VisibilityChecker;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.jackson.RawSerializer;

/** Copies a part of a node's state into a JSON tree, which has the fields of each object, including private ones. */
final class FieldsAsJson {

    /** Reads fields directly. It calls no getters, because a getter could change the node. */
    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .changeDefaultVisibility(FieldsAsJson::fieldsOnly)
                    .addModule(new SimpleModule().setSerializerModifier(new ForeignTrees()))
                    .build();

    private FieldsAsJson() {}

    /** Writes a {@code JsonNode} of the script's own version of Jackson as its JSON, and not as its fields. */
    @SuppressWarnings("serial") // it is never serialized
    private static final class ForeignTrees extends ValueSerializerModifier {

        @Override
        public ValueSerializer<?> modifySerializer(
                SerializationConfig config, BeanDescription.Supplier bean, ValueSerializer<?> usual) {
            Class<?> type = bean.getBeanClass();
            boolean isTree = type.getPackageName().equals(ObjectNode.class.getPackageName());
            return isTree && !JsonNode.class.isAssignableFrom(type) ? new RawSerializer<>(type) : usual;
        }
    }

    /**
     * Converts a value by writing and parsing it, so that its numbers get the same JSON node types as those in
     * messages, and compare equal to them. The common scalars take a shortcut to the same result.
     */
    static JsonNode of(Object value) {
        return switch (value) {
            case null -> JSON.nullNode();
            case String text -> JSON.getNodeFactory().stringNode(text);
            case Integer number -> JSON.getNodeFactory().numberNode(number);
            case Long number when fitsInInt(number) -> JSON.getNodeFactory().numberNode(number.intValue());
            default -> JSON.readTree(JSON.writeValueAsString(value));
        };
    }

    private static boolean fitsInInt(long number) {
        return number == (int) number;
    }

    private static VisibilityChecker fieldsOnly(VisibilityChecker defaults) {
        return defaults.withFieldVisibility(Visibility.ANY)
                .withGetterVisibility(Visibility.NONE)
                .withIsGetterVisibility(Visibility.NONE);
    }
}
