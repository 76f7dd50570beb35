import module java.base;
import bench.testkit.Invariant;
import bench.testkit.NodeState;
import bench.testkit.Step;

/**
 * The five safety properties in figure 3 of the Raft paper, and two rules that they rest on, as invariants over the
 * fields of raft.java. For your own Raft, change the methods at the end. Entries are numbered from 1.
 */
final class RaftSafety {

    private RaftSafety() {
    }

    static Invariant[] all() {
        return new Invariant[] {
            Invariant.unique("a term has one leader", (step, leaders) -> {
                if (isLeader(step.node())) {
                    leaders.put("term " + term(step.node()), step.node().id());
                }
            }),
            Invariant.unique("logs that share an entry agree before it", (step, terms) -> {
                int last = size(step.node());
                terms.put("the term before entry " + last + " of term " + termAt(step.node(), last),
                        termAt(step.node(), last - 1));
            }),
            Invariant.unique("all nodes commit the same entries", (step, terms) -> {
                int last = committed(step.node());
                terms.put("the term of entry " + last, termAt(step.node(), last));
            }),
            new Invariant("a leader only appends", RaftSafety::leaderOnlyAppends),
            new Invariant("a leader has all that earlier terms have committed", RaftSafety::leaderIsComplete),
            new Invariant("a leader commits by counting only in its own term", RaftSafety::commitsOwnTerm),
            new Invariant("a vote lasts for its term, also across a restart", RaftSafety::voteLasts),
        };
    }

    private static Predicate<Step> leaderOnlyAppends() {
        Map<Long, Integer> sizes = new HashMap<>();
        return step -> !isLeader(step.node())
                || sizes.merge(term(step.node()), size(step.node()), Math::max) == size(step.node());
    }

    private static Predicate<Step> leaderIsComplete() {
        record Entry(int number, long term) {
        }
        NavigableMap<Long, Entry> lastCommitted = new TreeMap<>(); // by the term of the leader
        return step -> {
            NodeState node = step.node();
            if (!isLeader(node)) {
                return true;
            }
            lastCommitted.put(term(node), new Entry(committed(node), termAt(node, committed(node))));
            return lastCommitted.headMap(term(node)).values().stream().max(Comparator.comparingInt(Entry::number))
                    .map(entry -> termAt(node, entry.number) == entry.term).orElse(true);
        };
    }

    private static Predicate<Step> commitsOwnTerm() {
        Map<String, Integer> before = new HashMap<>();
        return step -> {
            NodeState node = step.node();
            boolean hasCommitted = committed(node) > before.getOrDefault(node.id(), 0);
            before.put(node.id(), committed(node));
            return !isLeader(node) || !hasCommitted || termAt(node, committed(node)) == term(node);
        };
    }

    /** Once a term has its leader, raft.java counts that as its vote. */
    private static Predicate<Step> voteLasts() {
        Map<String, String> votes = new HashMap<>();
        return step -> {
            NodeState node = step.node();
            String before = votes.put(node.id() + " " + term(node), vote(node));
            return before == null || before.equals(vote(node)) || vote(node) != null && vote(node).equals(leader(node));
        };
    }

    private static boolean isLeader(NodeState node) {
        return node.id().equals(leader(node));
    }

    // ---- the fields of raft.java ----

    private static long term(NodeState node) {
        return node.get("term").asLong();
    }

    private static String leader(NodeState node) {
        return node.get("leader").stringValue(null);
    }

    private static String vote(NodeState node) {
        return node.get("votedFor").stringValue(null);
    }

    private static int committed(NodeState node) {
        return node.get("committed").asInt();
    }

    private static int size(NodeState node) {
        return node.size("log", "entries");
    }

    /** 0 if there is no such entry. */
    private static long termAt(NodeState node, int number) {
        return number < 1 || number > size(node) ? 0 : node.get("log", "entries", number - 1, "term").asLong();
    }
}
