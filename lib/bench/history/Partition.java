package bench.history;

import module java.base;
import bench.history.format.Edn;
import bench.history.format.Keyword;

/**
 * A partition of the network.
 *
 * @param shape what Jepsen calls it, such as {@code majority}
 * @param drops for each node, the nodes whose messages it drops
 */
public record Partition(String shape, Map<String, Set<String>> drops) implements FaultTarget {

    /** If more nodes than these do not hear all, the first one is enough of an example. */
    private static final int MAX_NODES = 6;

    /** Separates one node from all others. */
    public static Partition isolating(String node, List<String> nodes) {
        Map<String, Set<String>> drops = new LinkedHashMap<>();
        nodes.forEach(each -> drops.put(each, each.equals(node) ? new LinkedHashSet<>(nodes) : Set.of(node)));
        drops.get(node).remove(node);
        return new Partition("one", drops);
    }

    /** Reads the value of a partition in a history: its shape, and what each node drops. Any other cuts nothing. */
    public static Partition of(Object value) {
        return value instanceof List<?> parts && parts.getLast() instanceof Map<?, ?> drops
                ? new Partition(
                        parts.getFirst() instanceof Keyword shape ? shape.name() : String.valueOf(parts.getFirst()),
                        sets(drops))
                : new Partition("", Map.of());
    }

    @Override
    public List<Object> value() {
        return List.of(shape, drops);
    }

    @Override
    public Set<String> nodes() {
        return Stream.concat(drops.keySet().stream(), drops.values().stream().flatMap(Set::stream))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Reads two sides, as in {@code n2 | n0 n1}, or what each node drops, as in {@code {"n0" ["n1"]}}. */
    public static Partition parse(String text) {
        if (text.startsWith("{")) {
            return new Partition("cut", sets((Map<?, ?>) Edn.read(text)));
        }
        List<Set<String>> sides = Stream.of(text.split("\\|", -1)).map(Partition::names).toList();
        if (sides.size() != 2 || sides.stream().allMatch(Set::isEmpty)) {
            throw new IllegalArgumentException("a partition needs two sides, as in \"cut n2 | n0 n1\"");
        }
        if (!Collections.disjoint(sides.getFirst(), sides.getLast())) {
            throw new IllegalArgumentException("a node can be on only one side of a partition");
        }
        Map<String, Set<String>> drops = new LinkedHashMap<>();
        sides.getFirst().forEach(node -> drops.put(node, sides.getLast()));
        sides.getLast().forEach(node -> drops.put(node, sides.getFirst()));
        return new Partition("cut", drops);
    }

    private static Set<String> names(String side) {
        return Stream.of(side.split("[\\s,]+"))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static Map<String, Set<String>> sets(Map<?, ?> drops) {
        Map<String, Set<String>> sets = new LinkedHashMap<>();
        drops.forEach((node, others) ->
                sets.put(
                        String.valueOf(node),
                        (others instanceof Collection<?> several ? several.stream() : Stream.of(others))
                                .map(String::valueOf)
                                .collect(Collectors.toCollection(LinkedHashSet::new))));
        return sets;
    }

    /** The same in the notation of {@link #parse}. */
    @Override
    public String write() {
        Set<String> right = drops.isEmpty() ? Set.of() : drops.values().iterator().next();
        Set<String> left = new LinkedHashSet<>(drops.keySet());
        left.removeAll(right);
        boolean hasSides =
                !left.isEmpty()
                        && drops.keySet().containsAll(right)
                        && drops.entrySet().stream()
                                .allMatch(each -> each.getValue().equals(right.contains(each.getKey()) ? left : right));
        if (hasSides) {
            return (String.join(" ", left) + " | " + String.join(" ", right)).strip();
        }
        return Edn.write(drops);
    }

    /** The same for a cluster that lacks a node. */
    public Partition without(String node) {
        Map<String, Set<String>> rest = new LinkedHashMap<>();
        drops.forEach((dest, sources) -> {
            Set<String> others = new LinkedHashSet<>(sources);
            others.remove(node);
            if (!dest.equals(node) && !others.isEmpty()) {
                rest.put(dest, others);
            }
        });
        return new Partition(shape, rest);
    }

    /** Whether all nodes still hear each other: some of Jepsen's partitions are like that. */
    public boolean isEmpty() {
        return drops.values().stream().allMatch(Set::isEmpty);
    }

    /** Whether messages from the first node do not reach the second. */
    public boolean drops(String src, String dest) {
        return drops.getOrDefault(dest, Set.of()).contains(src);
    }

    /** The sides, the smallest first; none if nodes that hear each other do not hear the same others. */
    public List<List<String>> sides(List<String> nodes) {
        Map<List<String>, List<String>> byReach =
                nodes.stream()
                        .collect(
                                Collectors.groupingBy(
                                        node -> nodes.stream().filter(other -> !drops(other, node)).toList()));
        return byReach.entrySet().stream().anyMatch(side -> !side.getKey().equals(side.getValue()))
                ? List.of()
                : byReach.keySet().stream()
                        .sorted(
                                Comparator.<List<String>>comparingInt(List::size)
                                        .thenComparing(side -> nodes.indexOf(side.getLast())))
                        .toList();
    }

    /** Such as {@code n2 | n0 n1 n3}. If a cut has no sides, the nodes that each node cannot hear. */
    public String describe(List<String> nodes) {
        List<List<String>> sides = sides(nodes);
        if (!sides.isEmpty()) {
            return sides.size() == 1
                    ? "no nodes were separated"
                    : sides.stream().map(side -> String.join(" ", side)).collect(Collectors.joining(" | "));
        }
        List<String> some = nodes.stream().filter(node -> !drops.getOrDefault(node, Set.of()).isEmpty()).toList();
        int shown = some.size() <= MAX_NODES ? some.size() : 1;
        return some.stream()
                        .limit(shown)
                        .map(node ->
                                node
                                        + " does not hear "
                                        + nodes.stream()
                                                .filter(drops.get(node)::contains)
                                                .collect(Collectors.joining(" ")))
                        .collect(Collectors.joining("; "))
                + (shown == some.size() ? "" : "; %d more do not hear all".formatted(some.size() - shown));
    }
}
