package bench.history.format;

import module java.base;

/** A Clojure keyword, so that {@code :read} in a history is not the string {@code "read"}. */
public record Keyword(String name) {

    public static Keyword of(String name) {
        return new Keyword(name);
    }

    public static List<Keyword> all(Collection<String> names) {
        return names.stream().map(Keyword::of).toList();
    }

    /** The map that {@code map("count", 2, "key", "8")} writes down, in this order. Values may be null. */
    public static Map<Keyword, Object> map(Object... namesAndValues) {
        Map<Keyword, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            map.put(of((String) namesAndValues[i]), namesAndValues[i + 1]);
        }
        return map;
    }

    @Override
    public String toString() {
        return ":" + name;
    }
}
