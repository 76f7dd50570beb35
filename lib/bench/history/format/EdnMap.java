package bench.history.format;

import module java.base;

/**
 * Gives typed access to an EDN map whose keys are keywords, such as a {@code results.edn} or a part of it. EDN is the
 * data format of Clojure and Jepsen.
 *
 * <p>Jepsen or an earlier release may have written the map, so a field may be missing or have an unexpected type. The
 * methods then return an empty result, and do not throw.
 */
public record EdnMap(Map<?, ?> map) {

    public static final EdnMap NONE = new EdnMap(Map.of());

    /** Wraps a parsed EDN value. Returns a map without fields if the value is not a map. */
    public static EdnMap of(Object value) {
        return value instanceof Map<?, ?> map ? new EdnMap(map) : NONE;
    }

    public boolean isEmpty() {
        return map.isEmpty();
    }

    /** Returns the names of the fields, in the order of the map. */
    public List<String> names() {
        return itemsOfType(map.keySet(), Keyword.class).stream().map(Keyword::name).toList();
    }

    /** Returns the value of a field, or null if there is no such field. */
    public Object get(String name) {
        return map.get(Keyword.of(name));
    }

    /** Returns the value of a field if it has this type. */
    public <T> Optional<T> get(String name, Class<T> type) {
        return Optional.ofNullable(get(name)).filter(type::isInstance).map(type::cast);
    }

    /** Returns the nested map in a field. */
    public EdnMap child(String name) {
        return of(get(name));
    }

    /** Returns the items of this type in a field that holds a collection. */
    public <T> List<T> list(String name, Class<T> type) {
        return get(name) instanceof Collection<?> items ? itemsOfType(items, type) : List.of();
    }

    /** Returns a copy in which a field has this value. */
    public EdnMap with(String name, Object value) {
        Map<Object, Object> copy = new LinkedHashMap<>(map);
        copy.put(Keyword.of(name), value);
        return new EdnMap(copy);
    }

    private static <T> List<T> itemsOfType(Collection<?> items, Class<T> type) {
        return items.stream().filter(type::isInstance).map(type::cast).toList();
    }
}
