package bench.node.jvm.rewrite;

import module java.base;

/**
 * The JDK's immutable sets and maps, with an iteration order that the current {@link Machine} decides. The JDK picks an
 * order when a JVM starts, so here it differs between nodes, but not between two runs of a seed.
 */
public final class CollectionSubstitutes {

    private CollectionSubstitutes() {}

    @Replaces(Set.class)
    public static Set<Object> of(Object... elements) {
        Set<Object> set = Set.of(elements);
        return set.size() < 2 ? set : Collections.unmodifiableSet(new OrderedSet<>(set, rotated(List.of(elements))));
    }

    @Replaces(Set.class)
    public static Set<Object> copyOf(Collection<?> elements) {
        return of(new LinkedHashSet<>(elements).toArray());
    }

    @Replaces(Map.class)
    public static Map<Object, Object> copyOf(Map<?, ?> map) {
        return ofEntries(map.entrySet().toArray(Map.Entry<?, ?>[]::new));
    }

    @Replaces(Map.class)
    public static Map<Object, Object> ofEntries(Map.Entry<?, ?>[] entries) {
        Map<Object, Object> map = Map.ofEntries(entries);
        return map.size() < 2 ? map : Collections.unmodifiableMap(new OrderedMap(map, entries));
    }

    @Replaces(Collectors.class)
    public static Collector<Object, ?, Set<Object>> toUnmodifiableSet() {
        return Collectors.collectingAndThen(Collectors.toList(), CollectionSubstitutes::copyOf);
    }

    @Replaces(Collectors.class)
    public static <T> Collector<T, ?, Map<Object, Object>> toUnmodifiableMap(Function<T, ?> key, Function<T, ?> value) {
        return Collectors.collectingAndThen(Collectors.toMap(key, value), CollectionSubstitutes::copyOf);
    }

    @Replaces(Collectors.class)
    public static <T, V> Collector<T, ?, Map<Object, Object>> toUnmodifiableMap(
            Function<T, ?> key, Function<T, V> value, BinaryOperator<V> merge) {
        return Collectors.collectingAndThen(Collectors.toMap(key, value, merge), CollectionSubstitutes::copyOf);
    }

    private static <E> List<E> rotated(List<E> elements) {
        List<E> order = new ArrayList<>(elements);
        Collections.rotate(order, Machine.current().salt());
        return order;
    }

    /** Holds {@code Map.of}, which has the same name and parameters as {@code Set.of}. */
    public interface Maps {

        @Replaces(Map.class)
        static Map<Object, Object> of(Object... keysAndValues) {
            Map.Entry<?, ?>[] entries = new Map.Entry<?, ?>[keysAndValues.length / 2];
            Arrays.setAll(entries, i -> Map.entry(keysAndValues[2 * i], keysAndValues[2 * i + 1]));
            return ofEntries(entries);
        }
    }

    /** Leaves lookups to the JDK's set, which rejects null. */
    private static final class OrderedSet<E> extends AbstractSet<E> implements Serializable {

        private final Set<E> set;
        private final List<E> order;

        private OrderedSet(Set<E> set, List<E> order) {
            this.set = set;
            this.order = order;
        }

        @Override
        public Iterator<E> iterator() {
            return order.iterator();
        }

        @Override
        public boolean contains(Object element) {
            return set.contains(element);
        }

        @Override
        public int size() {
            return set.size();
        }
    }

    private static final class OrderedMap extends AbstractMap<Object, Object> implements Serializable {

        private final Map<Object, Object> map;
        private final List<Object> keys;

        private OrderedMap(Map<Object, Object> map, Entry<?, ?>[] entries) {
            this.map = map;
            this.keys = rotated(Stream.of(entries).<Object>map(Entry::getKey).toList());
        }

        @Override
        public Set<Entry<Object, Object>> entrySet() {
            return new OrderedSet<>(map.entrySet(), keys.stream().map(key -> Map.entry(key, map.get(key))).toList());
        }

        @Override
        public int size() {
            return map.size();
        }

        @Override
        public boolean containsValue(Object value) {
            return map.containsValue(value);
        }

        @Override
        public Object get(Object key) {
            return map.get(key);
        }

        @Override
        public boolean containsKey(Object key) {
            return map.containsKey(key);
        }
    }
}
