/** Ids from a node's name and a count. The node reserves counts in lin-kv, a block at a time, which is correct. */
class ReservedIds {

    record Generate() {
    }

    record GenerateOk(String id) {
    }

    private static final int BLOCK_SIZE = 50;

    private final Maelstrom.Node node;
    private long next;
    private long end;

    ReservedIds(Maelstrom.Node node) {
        this.node = node;
        node.on(Generate.class, _ -> new GenerateOk(node.id() + "-" + generate()));
    }

    long generate() {
        return node.withLock("count", this::nextCount);
    }

    final long nextCount() {
        if (next == end) {
            long start = node.linKv().readOr(node.id(), 0L);
            node.linKv().write(node.id(), start + BLOCK_SIZE);
            next = start;
            end = start + BLOCK_SIZE;
        }
        return next++;
    }
}
