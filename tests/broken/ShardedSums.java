import module java.base;

/**
 * A counter whose sum is spread over the first half of the nodes, by the hash of each addition. A single node has no
 * shard, and counts nothing. Scripts add their bugs.
 */
class ShardedSums extends Sums {

    record Increase(long delta) {
    }

    record Get() {
    }

    record Share(long value) {
    }

    final Maelstrom.Node node;
    long share;

    ShardedSums(Maelstrom.Node node) {
        super(node);
        this.node = node;
        node.on(Increase.class, request -> {
            increase(request.delta());
            return new Share(share);
        });
        node.on(Get.class, _ -> new Share(share));
    }

    private List<String> shards() {
        return node.nodes().subList(0, node.nodes().size() / 2);
    }

    @Override
    void add(long delta) {
        List<String> shards = shards();
        if (!shards.isEmpty()) {
            node.rpc(shards.get(Math.floorMod(Long.hashCode(delta), shards.size())), new Increase(delta), Share.class);
        }
    }

    @Override
    long sum() {
        return shards().stream().mapToLong(shard -> node.rpc(shard, new Get(), Share.class).value()).sum();
    }

    void increase(long delta) {
        share += delta;
    }
}
