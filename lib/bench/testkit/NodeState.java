package bench.testkit;

import module java.base;
import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The fields of one node, for an {@link Invariant}. A path begins with a variable that the script declares outside its
 * methods, and goes on with names of fields, indexes of lists and arrays, and keys of maps. Java with its own threads
 * offers the fields of its main class. A search checks an invariant very often, so read small parts of a large state.
 */
public final class NodeState {

    /** Calls no getter, which could change the node. */
    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .changeDefaultVisibility(all ->
                            all.withFieldVisibility(Visibility.ANY)
                                    .withGetterVisibility(Visibility.NONE)
                                    .withIsGetterVisibility(Visibility.NONE))
                    .build();

    private static final ClassValue<Map<String, Field>> FIELDS =
            new ClassValue<>() {
                @Override
                protected Map<String, Field> computeValue(Class<?> type) {
                    Map<String, Field> fields =
                            new HashMap<>(type == Object.class ? Map.of() : get(type.getSuperclass()));
                    Stream.of(type.getDeclaredFields())
                            .filter(field -> !field.isSynthetic() && field.trySetAccessible())
                            .forEach(field -> fields.put(field.getName(), field));
                    return fields;
                }
            };

    private final String id;
    private final Optional<Object> script;

    NodeState(String id, Optional<Object> script) {
        this.id = id;
        this.script = script;
    }

    public String id() {
        return id;
    }

    /** A copy of a value as JSON, as in {@code get("log", 3, "term")}. It is a null node if the path meets a null. */
    public JsonNode get(Object... path) {
        Object value = find(path);
        try {
            return switch (value) {
                case null -> JSON.nullNode();
                case String text -> JSON.getNodeFactory().stringNode(text);
                case Integer number -> JSON.getNodeFactory().numberNode(number);
                case Long small when small == small.intValue() -> JSON.getNodeFactory().numberNode(small.intValue());
                default -> JSON.readTree(JSON.writeValueAsString(value)); // numbers then equal those of messages
            };
        } catch (JacksonException e) {
            throw new IllegalArgumentException(
                    describe(path) + " has no JSON form; name a part of it. " + e.getOriginalMessage());
        }
    }

    /** The size of a collection or a map, which is not copied for this. */
    public int size(Object... path) {
        return switch (find(path)) {
            case Collection<?> items -> items.size();
            case Map<?, ?> map -> map.size();
            case null, default -> throw new IllegalArgumentException(describe(path) + " is not a collection or map");
        };
    }

    private Object find(Object... path) {
        Object value =
                script.orElseThrow(() ->
                        new IllegalStateException(
                                id + " runs as a process, so an invariant sees its messages, but not its fields"));
        for (Object part : path) {
            value =
                    switch (value) {
                        case null -> null;
                        case List<?> items when part instanceof Integer index -> items.get(index);
                        case Map<?, ?> map -> map.get(part);
                        case Object array when array.getClass().isArray() && part instanceof Integer i ->
                                Array.get(array, i);
                        default -> field(value, part, path);
                    };
        }
        return value;
    }

    private Object field(Object owner, Object name, Object... path) {
        Map<String, Field> fields = FIELDS.get(owner instanceof Class<?> type ? type : owner.getClass());
        if (!fields.containsKey(name)) {
            throw new IllegalArgumentException(
                    "%s: there is no field %s, only %s"
                            .formatted(describe(path), name, new TreeSet<>(fields.keySet())));
        }
        try {
            return fields.get(name).get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private String describe(Object... path) {
        return Stream.of(path).map(String::valueOf).collect(Collectors.joining(".", "", " on " + id));
    }
}
