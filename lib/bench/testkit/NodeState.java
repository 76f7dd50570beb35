package bench.testkit;

import module java.base;
import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import tools.jackson.core.JacksonException;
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

/**
 * A read-only view of one node's fields, for an {@link Invariant}.
 *
 * <p>Values are addressed by a <i>path</i>, such as {@code "log", 3, "term"}. A path begins with a variable that the
 * script declares outside its methods, and goes on with names of fields, indexes of lists and arrays, and keys of maps.
 * For a Java program with its own threads, it begins with a field of the main class.
 *
 * <p>A search checks an invariant very often, so read only small parts of a large state.
 */
public final class NodeState {

    /** The fields of each class that reflection may read. They are cached, because invariants run very often. */
    private static final ClassValue<Map<String, Field>> FIELDS =
            new ClassValue<>() {
                @Override
                protected Map<String, Field> computeValue(Class<?> type) {
                    return accessibleFieldsOf(type);
                }
            };

    /** Reads fields directly. It calls no getters, because a getter could change the node. */
    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .changeDefaultVisibility(NodeState::fieldsOnly)
                    .addModule(new SimpleModule().setSerializerModifier(new ForeignTrees()))
                    .build();

    private final String id;

    /** The object at which paths begin, or a class for its static fields. Empty if the node is a separate process. */
    private final Optional<Object> root;

    NodeState(String id, Optional<Object> root) {
        this.id = id;
        this.root = root;
    }

    public String id() {
        return id;
    }

    /** Returns a copy of the value at a path, as JSON. The result is a JSON null if the path meets a null. */
    public JsonNode get(Object... path) {
        Object value = find(path);
        try {
            return toJson(value);
        } catch (JacksonException e) {
            throw new IllegalArgumentException(
                    describe(path) + " has no JSON form; name a part of it. " + e.getOriginalMessage());
        }
    }

    /** Returns the size of the collection or map at a path. Unlike {@link #get}, this copies nothing. */
    public int size(Object... path) {
        return switch (find(path)) {
            case Collection<?> items -> items.size();
            case Map<?, ?> map -> map.size();
            case null, default -> throw new IllegalArgumentException(describe(path) + " is not a collection or map");
        };
    }

    /** Returns the value at the end of a path, or null if the path meets a null. */
    private Object find(Object... path) {
        if (root.isEmpty()) {
            throw new IllegalStateException(
                    id + " runs as a process, so an invariant sees its messages, but not its fields");
        }
        Object value = root.get();
        for (Object part : path) {
            value = child(value, part, path);
        }
        return value;
    }

    /** Follows one part of a path. The whole path is only needed for error messages. */
    private Object child(Object parent, Object part, Object[] path) {
        return switch (parent) {
            case null -> null;
            case List<?> items when part instanceof Integer index -> items.get(index);
            case Map<?, ?> map -> map.get(part);
            case Object array when array.getClass().isArray() && part instanceof Integer i -> Array.get(array, i);
            default -> readField(parent, part, path);
        };
    }

    private Object readField(Object owner, Object name, Object[] path) {
        Map<String, Field> fields = FIELDS.get(owner instanceof Class<?> type ? type : owner.getClass());
        if (!fields.containsKey(name)) {
            Set<String> names = new TreeSet<>(fields.keySet());
            throw new IllegalArgumentException(
                    "%s: there is no field %s, only %s".formatted(describe(path), name, names));
        }
        try {
            return fields.get(name).get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the accessible fields of a class by name, including the inherited ones. */
    private static Map<String, Field> accessibleFieldsOf(Class<?> type) {
        Map<String, Field> inherited = type == Object.class ? Map.of() : FIELDS.get(type.getSuperclass());
        Map<String, Field> fields = new HashMap<>(inherited);
        for (Field field : type.getDeclaredFields()) {
            if (field.isSynthetic()) {
                continue;
            }
            boolean isAccessible = field.trySetAccessible();
            if (isAccessible) {
                fields.put(field.getName(), field);
            }
        }
        return fields;
    }

    /** Returns a phrase such as "log.3.term on n1". */
    private String describe(Object... path) {
        return Stream.of(path).map(String::valueOf).collect(Collectors.joining(".")) + " on " + id;
    }

    // ---- copying a value as JSON, with the fields of each object, including private ones ----

    /**
     * Converts a value by writing and parsing it, so that its numbers get the same JSON node types as those in
     * messages, and compare equal to them. The common scalars take a shortcut to the same result.
     */
    private static JsonNode toJson(Object value) {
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
}
