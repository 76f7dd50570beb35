package bench.history;

import module java.base;
import bench.history.format.Edn;

/**
 * Reads and writes a network partition as a scenario spells it. There are two forms:
 *
 * <ul>
 *   <li>{@code n2 | n0 n1} names two sides, between which all messages are dropped.
 *   <li>{@code {"n0" ["n1"]}} is a map in EDN, from each node to the nodes whose messages it does not receive.
 * </ul>
 */
final class PartitionSyntax {

    /** The shape of a partition that a scenario spells out. */
    private static final String SCENARIO_SHAPE = "cut";

    private PartitionSyntax() {}

    /** Reads either form. Throws an {@link IllegalArgumentException} if there are not two sides, or if they overlap. */
    static Partition parse(String text) {
        if (text.startsWith("{")) {
            return new Partition(SCENARIO_SHAPE, readDrops((Map<?, ?>) Edn.readWithinLimits(text)));
        }

        List<Set<String>> sides = Stream.of(text.split("\\|", -1)).map(PartitionSyntax::parseSide).toList();
        if (sides.size() != 2 || sides.stream().allMatch(Set::isEmpty)) {
            throw new IllegalArgumentException("a partition needs two sides, as in \"cut n2 | n0 n1\"");
        }
        Set<String> left = sides.getFirst();
        Set<String> right = sides.getLast();
        if (!Collections.disjoint(left, right)) {
            throw new IllegalArgumentException("a node can be on only one side of a partition");
        }

        Map<String, Set<String>> drops = new LinkedHashMap<>();
        left.forEach(node -> drops.put(node, right));
        right.forEach(node -> drops.put(node, left));
        return new Partition(SCENARIO_SHAPE, drops);
    }

    private static Set<String> parseSide(String side) {
        return Stream.of(side.split("[\\s,]+"))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Reads the form that is a map, which histories use as well. */
    static Map<String, Set<String>> readDrops(Map<?, ?> edn) {
        Map<String, Set<String>> drops = new LinkedHashMap<>();
        edn.forEach((receiver, senders) -> drops.put(String.valueOf(receiver), readNames(senders)));
        return drops;
    }

    /** Reads a collection of node names, or a single name. */
    private static Set<String> readNames(Object edn) {
        Stream<?> names = edn instanceof Collection<?> several ? several.stream() : Stream.of(edn);
        return names.map(String::valueOf).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Writes two sides if the dropped links have that form, and otherwise a map. */
    static String write(Map<String, Set<String>> drops) {
        // If there are two sides, the first node drops exactly the messages of the other side.
        Set<String> right = drops.isEmpty() ? Set.of() : drops.values().iterator().next();
        Set<String> left = new LinkedHashSet<>(drops.keySet());
        left.removeAll(right);
        if (!hasSides(drops, left, right)) {
            return Edn.write(drops);
        }
        return (String.join(" ", left) + " | " + String.join(" ", right)).strip();
    }

    /** Whether each node of these two sides drops the messages of the opposite side, and no others. */
    private static boolean hasSides(Map<String, Set<String>> drops, Set<String> left, Set<String> right) {
        if (left.isEmpty() || !drops.keySet().containsAll(right)) {
            return false;
        }
        for (Map.Entry<String, Set<String>> entry : drops.entrySet()) {
            Set<String> oppositeSide = right.contains(entry.getKey()) ? left : right;
            if (!entry.getValue().equals(oppositeSide)) {
                return false;
            }
        }
        return true;
    }
}
