package bench.node.jvm.rewrite;

import module java.base;

/**
 * Substitutes for {@code Set.of}, {@code Map.of} and related methods, whose iteration order depends on the seed.
 *
 * <p>The JDK picks the order of its immutable collections at random when a JVM starts, so a run could not be repeated.
 * Here, the elements are in the order in which they were given, rotated by a number from the node's {@link Machine}. So
 * the order differs between nodes, as between real processes, but is the same in each run of a seed.
 */
public final class CollectionSubstitutes {

    private CollectionSubstitutes() {}

    @Replaces(Set.class)
    public static Set<Object> of(Object... elements) {
        Set<Object> set = Set.of(elements); // rejects nulls and duplicates
        if (set.size() <= 1) {
            return set;
        }
        return Collections.unmodifiableSet(new OrderedSet<>(set, rotated(List.of(elements))));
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
        Map<Object, Object> map = Map.ofEntries(entries); // rejects nulls and duplicate keys
        if (map.size() <= 1) {
            return map;
        }
        return Collections.unmodifiableMap(new OrderedMap(map, entries));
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

    /** Returns the elements in the order in which the current node iterates over them. */
    private static <E> List<E> rotated(List<E> elements) {
        List<E> order = new ArrayList<>(elements);
        Collections.rotate(order, Machine.current().salt());
        return order;
    }

    /** Holds the substitute for {@code Map.of}, whose signature would clash with that for {@code Set.of}. */
    public interface Maps {

        @Replaces(Map.class)
        static Map<Object, Object> of(Object... keysAndValues) {
            Map.Entry<?, ?>[] entries = new Map.Entry<?, ?>[keysAndValues.length / 2];
            Arrays.setAll(entries, i -> Map.entry(keysAndValues[2 * i], keysAndValues[2 * i + 1]));
            return ofEntries(entries);
        }
    }

    /** A set that iterates in a given order. Lookups go to the JDK's set, so they reject null as usual. */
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

    /** A map that iterates in the current node's order. Lookups go to the JDK's map. */
    private static final class OrderedMap extends AbstractMap<Object, Object> implements Serializable {

        private final Map<Object, Object> map;
        private final List<Object> keys;

        private OrderedMap(Map<Object, Object> map, Entry<?, ?>[] entries) {
            this.map = map;
            this.keys = rotated(Stream.of(entries).<Object>map(Entry::getKey).toList());
        }

        @Override
        public Set<Entry<Object, Object>> entrySet() {
            List<Entry<Object, Object>> entries = keys.stream().map(key -> Map.entry(key, map.get(key))).toList();
            return new OrderedSet<>(map.entrySet(), entries);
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
