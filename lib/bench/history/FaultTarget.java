package bench.history;

import module java.base;
import bench.history.format.Edn;

/**
 * What an injected fault hits, such as the node that is killed or the two sides of a partition.
 *
 * <p>A target has two notations. {@link #value} and {@link #read} convert to and from the value of the fault's
 * operation in a Jepsen history. {@link #write} and {@link FaultType#parseTarget} convert to and from the text in a
 * scenario.
 */
public sealed interface FaultTarget permits Partition, Skew, ClockStep, KillPoint, FaultTarget.Nodes {

    /** The target of a fault that hits the whole network, such as message loss, and of the end of any fault. */
    FaultTarget ALL = new Nodes(List.of());

    /** The nodes that are killed or paused. Usually there is only one. */
    record Nodes(List<String> nodes) implements FaultTarget {

        /** Returns null for no node, the name of a single node, or the list of several. */
        @Override
        public Object value() {
            return switch (nodes.size()) {
                case 0 -> null;
                case 1 -> nodes.getFirst();
                default -> nodes;
            };
        }
    }

    /** Returns the value of the fault's operation in a history. */
    Object value();

    /** Returns the nodes that this target names. */
    Collection<String> nodes();

    static FaultTarget of(String node) {
        return new Nodes(List.of(node));
    }

    /** Reads the value of a fault's operation in a history. The shape of the value tells the type of the target. */
    static FaultTarget read(Object value) {
        return switch (value) {
            case null -> ALL;
            // [:majority {"n0" ["n1"], ...}]
            case List<?> parts when !parts.isEmpty() && parts.getLast() instanceof Map -> Partition.of(parts);
            // ["n0" "n1"]
            case Collection<?> nodes -> new Nodes(nodes.stream().map(String::valueOf).toList());
            // {"n1" 800}
            case Map<?, ?> map when map.values().stream().allMatch(Number.class::isInstance) -> ClockStep.of(value);
            // {"n1" [35000 107]}
            case Map<?, ?> _ -> Skew.of(value);
            // "n1"
            default -> of(String.valueOf(value));
        };
    }

    /** Returns this target with each node's name replaced by its new name. */
    default FaultTarget renamed(UnaryOperator<String> newName) {
        return switch (this) {
            case Nodes(List<String> nodes) -> new Nodes(nodes.stream().map(newName).toList());
            case Skew(String node, long leapMillis, int percent) -> new Skew(newName.apply(node), leapMillis, percent);
            case ClockStep(String node, long backMillis) -> new ClockStep(newName.apply(node), backMillis);
            case KillPoint point -> new KillPoint(newName.apply(point.node()), point.place(), point.occurrence());
            case Partition partition -> renamePartition(partition, newName);
        };
    }

    private static Partition renamePartition(Partition partition, UnaryOperator<String> newName) {
        Map<String, Set<String>> drops = new LinkedHashMap<>();
        for (Map.Entry<String, Set<String>> entry : partition.drops().entrySet()) {
            String receiver = newName.apply(entry.getKey());
            List<String> senders = entry.getValue().stream().map(newName).toList();
            drops.put(receiver, new LinkedHashSet<>(senders));
        }
        return new Partition(partition.shape(), drops);
    }

    /** Returns this target's text in a scenario. */
    default String write() {
        if (this instanceof Nodes(List<String> nodes)) {
            return String.join(" ", nodes);
        }
        return Edn.write(value());
    }
}
