/** A counter in which each node has a key in lin-kv for its share of the sum. Scripts add how additions take turns. */
abstract class StoredSums extends Sums {

    final Maelstrom.Node node;

    StoredSums(Maelstrom.Node node) {
        super(node);
        this.node = node;
    }

    /** Reads and then writes, so calls on one node must not overlap. */
    final void increaseShare(long delta) {
        node.linKv().write(node.id(), share(node.id()) + delta);
    }

    final long share(String owner) {
        return node.linKv().readOr(owner, 0L);
    }

    @Override
    final long sum() {
        return node.together(node.nodes(), this::share).stream().mapToLong(Long::longValue).sum();
    }
}
