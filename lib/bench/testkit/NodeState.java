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
 * <p>A key need not have the type that the node uses, because a test cannot even name a script's own types. It only has
 * to read the same in JSON: {@code 3} finds the key {@code 3L}, and {@code "LEADER"} an enum constant. A path into a
 * set leads to that member, or to null if the set lacks it.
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

    private static final Pattern WHOLE_NUMBER = Pattern.compile("-?\\d+");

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
            case Map<?, ?> map when part == null -> map.get(null);
            case List<?> items when isIndex(part) -> items.get(toJson(part).asInt());
            case Map<?, ?> map -> findKey(map.keySet(), part).map(map::get).orElse(null);
            case Set<?> set when !FIELDS.get(set.getClass()).containsKey(part) -> findKey(set, part).orElse(null);
            case Object array when array.getClass().isArray() && isIndex(part) ->
                    Array.get(array, toJson(part).asInt());
            default -> readField(parent, part, path);
        };
    }

    private static boolean isIndex(Object part) {
        return toJson(part).isInt();
    }

    /** Returns the key that equals a part of a path, or else one of another type that reads the same in JSON. */
    private static Optional<Object> findKey(Set<?> keys, Object part) {
        if (contains(keys, part)) {
            return Optional.of(part);
        }

        JsonNode wanted = toKey(part);
        List<Object> spellings = wanted.isString() ? spellingsOf(wanted.asString()) : List.of();
        for (Object spelling : spellings) {
            if (contains(keys, spelling)) {
                return Optional.of(spelling);
            }
        }

        // Only keys of other types, such as enums and records, are compared one by one, because that is slow.
        for (Object key : keys) {
            boolean wasTried = key == null || key instanceof String || Invariant.isWholeNumber(key);
            if (!wasTried && toKey(key).equals(wanted)) {
                return Optional.of(key);
            }
        }
        return Optional.empty();
    }

    /** Returns a value as JSON in which a scalar is a string, as the keys of a JSON object are. */
    private static JsonNode toKey(Object value) {
        JsonNode json = toJson(value);
        return json.isValueNode() ? JSON.getNodeFactory().stringNode(json.asString()) : json;
    }

    /** Returns the string, and each boxed whole number, that is written as this text. */
    private static List<Object> spellingsOf(String text) {
        List<Object> spellings = new ArrayList<>(List.of(text));
        if (WHOLE_NUMBER.matcher(text).matches()) {
            BigInteger number = new BigInteger(text);
            Stream.<Object>of(number.longValue(), number.intValue(), number.shortValue(), number.byteValue())
                    .filter(boxed -> boxed.toString().equals(text)) // a type that is too small has another value
                    .forEach(spellings::add);
        }
        return spellings;
    }

    private static boolean contains(Set<?> keys, Object key) {
        try {
            return keys.contains(key);
        } catch (ClassCastException _) {
            return false; // a sorted set cannot compare a key of another type
        }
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
