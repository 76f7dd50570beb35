package bench.history;

import module java.base;
import bench.history.format.Edn;

/** What a fault hits: the value with which it begins in a history. */
public sealed interface FaultTarget permits Partition, Skew, ClockStep, KillPoint, FaultTarget.Nodes {

    /** Of a fault that hits everything, or that ends. */
    FaultTarget ALL = new Nodes(List.of());

    /** Nodes that are killed or paused, mostly one. */
    record Nodes(List<String> nodes) implements FaultTarget {

        @Override
        public Object value() {
            return nodes.size() > 1 ? nodes : nodes.isEmpty() ? null : nodes.getFirst();
        }
    }

    static FaultTarget of(String node) {
        return new Nodes(List.of(node));
    }

    /** Reads the value of a fault in a history. */
    static FaultTarget read(Object value) {
        return switch (value) {
            case null -> ALL;
            case List<?> parts when !parts.isEmpty() && parts.getLast() instanceof Map -> Partition.of(parts);
            case Collection<?> nodes -> new Nodes(nodes.stream().map(String::valueOf).toList());
            case Map<?, ?> map when map.values().stream().allMatch(Number.class::isInstance) -> ClockStep.of(value);
            case Map<?, ?> _ -> Skew.of(value);
            default -> of(String.valueOf(value));
        };
    }

    /** This target after nodes got other names. */
    default FaultTarget renamed(UnaryOperator<String> newName) {
        return switch (this) {
            case Nodes(List<String> nodes) -> new Nodes(nodes.stream().map(newName).toList());
            case Skew(String node, long leapMillis, int percent) -> new Skew(newName.apply(node), leapMillis, percent);
            case ClockStep(String node, long backMillis) -> new ClockStep(newName.apply(node), backMillis);
            case KillPoint point -> new KillPoint(newName.apply(point.node()), point.place(), point.occurrence());
            case Partition partition -> {
                Map<String, Set<String>> drops = new LinkedHashMap<>();
                partition
                        .drops()
                        .forEach((dest, sources) ->
                                drops.put(
                                        newName.apply(dest),
                                        new LinkedHashSet<>(sources.stream().map(newName).toList())));
                yield new Partition(partition.shape(), drops);
            }
        };
    }

    /** Its text in a scenario, which {@link FaultType#parseTarget} reads. */
    default String write() {
        return this instanceof Nodes(List<String> nodes) ? String.join(" ", nodes) : Edn.write(value());
    }

    /** The same in the notation of the history. */
    Object value();

    /** The nodes that it names. */
    Collection<String> nodes();
}
