package bench.history.format;

import module java.base;

/**
 * An EDN map whose keys are keywords, such as a {@code results.edn} or a part of it. Jepsen or a former release may
 * have written it, so a field may be missing or of another type. Then it is empty.
 */
public record EdnMap(Map<?, ?> map) {

    public static final EdnMap NONE = new EdnMap(Map.of());

    /** Has no fields if the value is no map. */
    public static EdnMap of(Object value) {
        return value instanceof Map<?, ?> map ? new EdnMap(map) : NONE;
    }

    public boolean isEmpty() {
        return map.isEmpty();
    }

    /** In the order of the map. */
    public List<String> names() {
        return all(map.keySet(), Keyword.class).stream().map(Keyword::name).toList();
    }

    /** Null if there is no such field. */
    public Object get(String name) {
        return map.get(Keyword.of(name));
    }

    public <T> Optional<T> get(String name, Class<T> type) {
        return Optional.ofNullable(get(name)).filter(type::isInstance).map(type::cast);
    }

    public EdnMap child(String name) {
        return of(get(name));
    }

    /** The items of this type in a list. */
    public <T> List<T> list(String name, Class<T> type) {
        return get(name) instanceof Collection<?> items ? all(items, type) : List.of();
    }

    /** The same with one more field. */
    public EdnMap with(String name, Object value) {
        Map<Object, Object> more = new LinkedHashMap<>(map);
        more.put(Keyword.of(name), value);
        return new EdnMap(more);
    }

    private static <T> List<T> all(Collection<?> items, Class<T> type) {
        return items.stream().filter(type::isInstance).map(type::cast).toList();
    }
}
