package bench.workload;

import module java.base;
import bench.check.KeyAccess;
import bench.workload.generator.Invocation;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Messages that nodes forward to each other. Clients tell 0, 1, 2, …, read all the time, and read once more at the end,
 * when every node must have every message.
 */
public final class Broadcast extends SetWorkload {

    public Broadcast(Settings settings) {
        super(settings, "broadcast", "message", "messages", Invocation.FINAL_READ);
    }

    @Override
    public List<OperationType> operations() {
        return List.of(new OperationType("broadcast", "7", KeyAccess::ofWrite),
                new OperationType("read", "nil", KeyAccess::ofRead, OperationType.FailsOn.ANY_ERROR));
    }

    /** Tells a node who its neighbours are. */
    @Override
    public Optional<ObjectNode> setup() {
        ObjectNode request = ClientStep.request("topology");
        ObjectNode topology = request.putObject("topology");
        Topology.of(settings.topology(), settings.nodes()).forEach((node, neighbours) -> {
            ArrayNode array = topology.putArray(node);
            neighbours.forEach(array::add);
        });
        return Optional.of(request);
    }

    @Override
    public Checkers checkers() {
        return super.checkers().withChecksBeyondFlyIo(Set.of("lost", "left-over", "repeated-element"), Set.of());
    }

    /** The topologies that Maelstrom suggests to the nodes, which may ignore them. */
    public static final class Topology {

        /** The names that {@link #of} knows. */
        public static final List<String> NAMES = List.of("line", "grid", "tree", "tree2", "tree3", "tree4", "total");

        private Topology() {
        }

        /** The neighbours of each node, both in the order in which the nodes were given. */
        public static Map<String, List<String>> of(String name, List<String> nodes) {
            return switch (name) {
                case "line" -> nodes.size() < 2 ? Map.of() : neighbours(nodes, i -> IntStream.of(i - 1, i + 1));
                case "grid" -> grid(nodes);
                case "tree", "tree2" -> tree(nodes, 2);
                case "tree3" -> tree(nodes, 3);
                case "tree4" -> tree(nodes, 4);
                case "total" -> neighbours(nodes, i -> IntStream.range(0, nodes.size()).filter(j -> j != i));
                default -> throw new IllegalArgumentException("no topology \"" + name + "\", only " + NAMES);
            };
        }

        /** A nearly square grid, filled row by row. Neighbours are the nodes below, above, right and left. */
        private static Map<String, List<String>> grid(List<String> nodes) {
            int side = (int) Math.ceil(Math.sqrt(nodes.size()));
            return neighbours(nodes, i -> IntStream.of(i + side, i - side,
                    i % side == side - 1 ? -1 : i + 1, i % side == 0 ? -1 : i - 1));
        }

        /** A tree, filled level by level from the root. Neighbours are the parent, then the children. */
        private static Map<String, List<String>> tree(List<String> nodes, int branches) {
            return neighbours(nodes, i -> IntStream.concat(IntStream.of(i == 0 ? -1 : (i - 1) / branches),
                    IntStream.rangeClosed(i * branches + 1, i * branches + branches)));
        }

        /** @param neighbours the positions of a position's neighbours; those outside the list are ignored */
        private static Map<String, List<String>> neighbours(List<String> nodes, IntFunction<IntStream> neighbours) {
            Map<String, List<String>> map = new LinkedHashMap<>();
            for (int i = 0; i < nodes.size(); i++) {
                map.put(nodes.get(i), neighbours.apply(i).filter(j -> 0 <= j && j < nodes.size())
                        .mapToObj(nodes::get).toList());
            }
            return map;
        }
    }
}
