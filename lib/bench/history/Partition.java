package bench.history;

import module java.base;
import bench.history.format.Edn;
import bench.history.format.Keyword;

/**
 * A network partition, as the set of links on which messages are dropped. Most partitions split the nodes into two
 * sides, and are written as {@code n2 | n0 n1}. But any set of links is possible, such as a ring in which each node
 * hears only its neighbours.
 *
 * @param shape Jepsen's name for this kind of partition, such as {@code majority}
 * @param drops maps each node to the nodes whose messages it does not receive. A node without an entry receives all
 */
public record Partition(String shape, Map<String, Set<String>> drops) implements FaultTarget {

    /** The partition that drops nothing. */
    public static final Partition NONE = new Partition("", Map.of());

    /** Jepsen's name for the shape that separates a minority from a bare majority. */
    private static final String MAJORITY_SHAPE = "majority";

    /** Jepsen's name for the shape that separates one node from all others. */
    private static final String ISOLATING_SHAPE = "one";

    /** The shape of a partition that a scenario spells out. */
    private static final String SCENARIO_SHAPE = "cut";

    /** If more nodes than this miss messages, {@link #describe} shows only the first of them, as an example. */
    private static final int MAX_DESCRIBED_NODES = 6;

    /** Returns the partition that separates one node from all other nodes. */
    public static Partition isolating(String isolated, List<String> nodes) {
        Map<String, Set<String>> drops = new LinkedHashMap<>();
        for (String node : nodes) {
            drops.put(node, node.equals(isolated) ? new LinkedHashSet<>(nodes) : Set.of(isolated));
        }
        drops.get(isolated).remove(isolated); // the node still hears itself
        return new Partition(ISOLATING_SHAPE, drops);
    }

    /** Returns the partition that separates a minority of the nodes from the others. */
    public static Partition separating(List<String> minority, List<String> nodes) {
        List<String> majority = nodes.stream().filter(node -> !minority.contains(node)).toList();
        Map<String, Set<String>> drops = new LinkedHashMap<>();
        for (String node : nodes) {
            drops.put(node, new LinkedHashSet<>(minority.contains(node) ? majority : minority));
        }
        return new Partition(MAJORITY_SHAPE, drops);
    }

    /**
     * Reads a partition's value in a history, such as {@code [:one {"n0" ["n1"], "n1" ["n0"]}]}. A value of another
     * form gives a partition that drops nothing.
     */
    public static Partition of(Object value) {
        if (value instanceof List<?> parts && parts.getLast() instanceof Map<?, ?> drops) {
            Object shape = parts.getFirst();
            String shapeName = shape instanceof Keyword keyword ? keyword.name() : String.valueOf(shape);
            return new Partition(shapeName, readDrops(drops));
        }
        return NONE;
    }

    /** Reads the map {@link #drops} from its EDN value, in a history or a scenario. */
    private static Map<String, Set<String>> readDrops(Map<?, ?> edn) {
        Map<String, Set<String>> drops = new LinkedHashMap<>();
        edn.forEach((receiver, senders) -> drops.put(String.valueOf(receiver), readNames(senders)));
        return drops;
    }

    /** Reads a collection of node names, or a single name. */
    private static Set<String> readNames(Object edn) {
        Stream<?> names = edn instanceof Collection<?> several ? several.stream() : Stream.of(edn);
        return names.map(String::valueOf).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    @Override
    public List<Object> value() {
        return List.of(shape, drops);
    }

    @Override
    public Set<String> nodes() {
        Set<String> nodes = new LinkedHashSet<>(drops.keySet());
        drops.values().forEach(nodes::addAll);
        return nodes;
    }

    /**
     * Reads a partition in a scenario: either two sides, as in {@code n2 | n0 n1}, or the map {@link #drops} in EDN, as
     * in {@code {"n0" ["n1"]}}.
     *
     * @throws IllegalArgumentException if there are not two sides, or if they overlap
     */
    public static Partition parse(String text) {
        if (text.startsWith("{")) {
            return new Partition(SCENARIO_SHAPE, readDrops((Map<?, ?>) Edn.readWithinLimits(text)));
        }

        List<Set<String>> sides = Stream.of(text.split("\\|", -1)).map(Partition::parseSide).toList();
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

    /** Returns the text that {@link #parse} reads: two sides if the partition has that form, and otherwise a map. */
    @Override
    public String write() {
        // If there are two sides, the first node drops exactly the messages of the other side.
        Set<String> right = drops.isEmpty() ? Set.of() : drops.values().iterator().next();
        Set<String> left = new LinkedHashSet<>(drops.keySet());
        left.removeAll(right);
        if (!hasSides(left, right)) {
            return Edn.write(drops);
        }
        return (String.join(" ", left) + " | " + String.join(" ", right)).strip();
    }

    /** Whether each node of these two sides drops the messages of the opposite side, and no others. */
    private boolean hasSides(Set<String> left, Set<String> right) {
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

    /** Returns this partition for a cluster from which a node has been removed. */
    public Partition without(String node) {
        Map<String, Set<String>> remainingDrops = new LinkedHashMap<>();
        drops.forEach((receiver, senders) -> {
            Set<String> remainingSenders = new LinkedHashSet<>(senders);
            remainingSenders.remove(node);
            if (!receiver.equals(node) && !remainingSenders.isEmpty()) {
                remainingDrops.put(receiver, remainingSenders);
            }
        });
        return new Partition(shape, remainingDrops);
    }

    /** Returns the partition that drops the links of both, under the other one's shape. Its nodes are sorted. */
    public Partition plus(Partition other) {
        Map<String, Set<String>> allDrops = new TreeMap<>();
        for (Partition part : List.of(this, other)) {
            part.drops.forEach(
                    (receiver, senders) -> allDrops.computeIfAbsent(receiver, _ -> new TreeSet<>()).addAll(senders));
        }
        return new Partition(other.shape, allDrops);
    }

    /** Whether no message is dropped. Jepsen sometimes generates such a partition. */
    public boolean isEmpty() {
        return drops.values().stream().allMatch(Set::isEmpty);
    }

    /** Whether messages from {@code src} to {@code dest} are dropped. */
    public boolean drops(String src, String dest) {
        return drops.getOrDefault(dest, Set.of()).contains(src);
    }

    /**
     * Returns the sides of the partition, the smallest first. A side is a group of nodes that all hear each other, and
     * nobody else. The list is empty if the nodes do not fall into such groups, as in a ring.
     */
    public List<List<String>> sides(List<String> nodes) {
        // Groups the nodes by the senders that they hear. A group is a side if those senders are exactly its members.
        Map<List<String>, List<String>> receiversBySenders =
                nodes.stream().collect(Collectors.groupingBy(node -> heardBy(node, nodes)));
        boolean hasSides =
                receiversBySenders.entrySet().stream().allMatch(group -> group.getKey().equals(group.getValue()));
        if (!hasSides) {
            return List.of();
        }

        Comparator<List<String>> bySize = Comparator.comparingInt(List::size);
        Comparator<List<String>> byLastNode = Comparator.comparingInt(side -> nodes.indexOf(side.getLast()));
        return receiversBySenders.keySet().stream().sorted(bySize.thenComparing(byLastNode)).toList();
    }

    /** Returns the one of the {@link #sides} that has this node, or only the node if the partition has no sides. */
    public List<String> sideOf(String node, List<String> nodes) {
        return sides(nodes).stream().filter(side -> side.contains(node)).findFirst().orElse(List.of(node));
    }

    /** Returns the nodes whose messages reach the receiver. */
    private List<String> heardBy(String receiver, List<String> nodes) {
        return nodes.stream().filter(sender -> !drops(sender, receiver)).toList();
    }

    /**
     * Describes the partition for the user, as in {@code n2 | n0 n1 n3}. If it has no sides, the description lists the
     * dropped links, as in {@code n0 does not hear n2; n1 does not hear n3}.
     */
    public String describe(List<String> nodes) {
        List<List<String>> sides = sides(nodes);
        if (sides.isEmpty()) {
            return describeLinks(nodes);
        }
        if (sides.size() == 1) {
            return "no nodes were separated";
        }
        return sides.stream().map(side -> String.join(" ", side)).collect(Collectors.joining(" | "));
    }

    private String describeLinks(List<String> nodes) {
        List<String> receivers = nodes.stream().filter(node -> !drops.getOrDefault(node, Set.of()).isEmpty()).toList();
        if (receivers.size() > MAX_DESCRIBED_NODES) {
            String example = describeReceiver(receivers.getFirst(), nodes);
            return example + "; %d more do not hear all".formatted(receivers.size() - 1);
        }
        return receivers.stream().map(receiver -> describeReceiver(receiver, nodes)).collect(Collectors.joining("; "));
    }

    private String describeReceiver(String receiver, List<String> nodes) {
        List<String> unheard = nodes.stream().filter(sender -> drops(sender, receiver)).toList();
        return receiver + " does not hear " + String.join(" ", unheard);
    }
}
