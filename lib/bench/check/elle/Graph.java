package bench.check.elle;

import module java.base;

/** A graph of what must come before what, over nodes numbered from 0. */
final class Graph {

    /** Greater than the place of any node. */
    private static final int FINISHED = Integer.MAX_VALUE;

    /** For each node, the nodes that it comes before, each with the mask of all {@link Dependency}s between them. */
    private final List<SortedMap<Integer, Integer>> edges;

    Graph(int size) {
        edges = new ArrayList<>(size);
        for (int node = 0; node < size; node++) {
            edges.add(new TreeMap<>());
        }
    }

    void add(int from, int to, int mask) {
        edges.get(from).merge(to, mask, (some, others) -> some | others);
    }

    void add(Txn from, Txn to, Dependency dependency) {
        add(from.id(), to.id(), dependency.bit());
    }

    int size() {
        return edges.size();
    }

    int edgeCount() {
        return edges.stream().mapToInt(Map::size).sum();
    }

    /** The edges of a node: their targets, in ascending order, and their masks. */
    SortedMap<Integer, Integer> from(int node) {
        return edges.get(node);
    }

    /** The dependencies between two nodes; 0 if there are none. */
    int maskBetween(int from, int to) {
        return edges.get(from).getOrDefault(to, 0);
    }

    /**
     * The components that contain a cycle of allowed edges: those of two or more nodes, and single nodes that come
     * before themselves. The nodes of each are in ascending order; the components are ordered by their lowest node.
     *
     * <p>This is Gabow's algorithm, in linear time. It walks along the edges, and keeps its own path, because a history
     * would overflow a thread's stack. The nodes that it has not finished with are in groups. An edge back to one of
     * them closes a cycle, which makes one group of all groups from there on.
     */
    List<int[]> components(int allowed) {
        List<int[]> found = new ArrayList<>();
        int[] places = new int[size()]; // of each node among the unfinished ones, from 1; 0 before the walk meets it
        List<Integer> unfinished = new ArrayList<>();
        Deque<Integer> groups = new ArrayDeque<>(); // the place of the first node of each
        Deque<Integer> path = new ArrayDeque<>();
        Deque<Iterator<Map.Entry<Integer, Integer>>> edgesLeft = new ArrayDeque<>(); // of each node on the path
        for (int root = 0; root < size(); root++) {
            if (places[root] == 0 && !edges.get(root).isEmpty()) {
                path.push(root);
            }
            while (!path.isEmpty()) {
                int node = path.peek();
                if (places[node] == 0) {
                    unfinished.add(node);
                    places[node] = unfinished.size();
                    groups.push(places[node]);
                    edgesLeft.push(edges.get(node).entrySet().iterator());
                }
                if (edgesLeft.peek().hasNext()) {
                    Map.Entry<Integer, Integer> edge = edgesLeft.peek().next();
                    int place = (edge.getValue() & allowed) == 0 ? FINISHED : places[edge.getKey()];
                    if (place == 0) {
                        path.push(edge.getKey());
                    }
                    while (place > 0 && groups.peek() > place) {
                        groups.pop();
                    }
                    continue;
                }
                path.pop();
                edgesLeft.pop();
                if (groups.peek() == places[node]) {
                    List<Integer> group = unfinished.subList(groups.pop() - 1, unfinished.size());
                    if (group.size() > 1 || (maskBetween(node, node) & allowed) != 0) {
                        found.add(group.stream().mapToInt(Integer::intValue).sorted().toArray());
                    }
                    group.forEach(member -> places[member] = FINISHED);
                    group.clear();
                }
            }
        }
        found.sort(Comparator.comparingInt(nodes -> nodes[0]));
        return found;
    }

    /** The part of this graph on some nodes, given in ascending order. Their places there are their new numbers. */
    Graph select(int[] nodes) {
        Graph selected = new Graph(nodes.length);
        for (int i = 0; i < nodes.length; i++) {
            int from = i;
            edges.get(nodes[i]).forEach((to, mask) -> {
                int target = Arrays.binarySearch(nodes, to);
                if (target >= 0) {
                    selected.add(from, target, mask);
                }
            });
        }
        return selected;
    }

    /** Node n becomes two: 2n, and 2n + 1 for paths that reached n by an RW and may not leave it by another. */
    Graph spaced() {
        Graph doubled = new Graph(2 * size());
        for (int node = 0; node < size(); node++) {
            int from = 2 * node;
            edges.get(node).forEach((to, mask) -> {
                int others = mask & ~Dependency.RW.bit();
                if (others != 0) {
                    doubled.add(from, 2 * to, others);
                    doubled.add(from + 1, 2 * to, others);
                }
                if (others != mask) {
                    doubled.add(from, 2 * to + 1, Dependency.RW.bit());
                }
            });
        }
        return doubled;
    }

    /** Why one transaction must come before another. A set of these is a mask of their bits. */
    enum Dependency {
        /** The other replaced what this one wrote. */
        WW,
        /** The other saw what this one wrote. */
        WR,
        /** The other replaced what this one saw. */
        RW,
        /** The same process ran this one first. */
        PROCESS,
        /** This one had ended when the other began. */
        REALTIME;

        int bit() {
            return 1 << ordinal();
        }
    }

    /** The nodes on a shortest path along allowed edges, including both ends; none if there is no path. */
    List<Integer> shortestPath(int allowed, int from, int to) {
        return new Paths().shortest(allowed, from, to, -1, Integer.MAX_VALUE);
    }

    /** Finds shortest paths, breadth first, and counts how many edges all searches have looked at. */
    final class Paths {

        long steps;

        /**
         * @param closed    a node that no path may use, or -1
         * @param mostNodes if the path would have more, there is none
         */
        List<Integer> shortest(int allowed, int from, int to, int closed, int mostNodes) {
            Map<Integer, Integer> cameFrom = new HashMap<>();
            cameFrom.put(closed, closed);
            cameFrom.put(from, from);
            List<Integer> level = List.of(from);
            for (int length = 1; length <= mostNodes && !level.isEmpty(); length++) {
                List<Integer> next = new ArrayList<>();
                for (int node : level) {
                    if (node == to) {
                        return path(cameFrom, to);
                    }
                    steps += edges.get(node).size();
                    edges.get(node).forEach((target, mask) -> {
                        if ((mask & allowed) != 0 && cameFrom.putIfAbsent(target, node) == null) {
                            next.add(target);
                        }
                    });
                }
                level = next;
            }
            return List.of();
        }

        private static List<Integer> path(Map<Integer, Integer> cameFrom, int to) {
            List<Integer> path = new ArrayList<>(List.of(to));
            while (!cameFrom.get(path.getLast()).equals(path.getLast())) {
                path.add(cameFrom.get(path.getLast()));
            }
            return path.reversed();
        }
    }
}
