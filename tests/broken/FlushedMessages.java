import module java.base;

/** A broadcast in which a node delivers its whole outbox to its peers before it answers a client. */
class FlushedMessages extends Messages {

    record Gossip(long message) {
    }

    record GossipOk() {
    }

    final List<Long> outbox = new ArrayList<>();

    FlushedMessages(Maelstrom.Node node) {
        super(node);
        node.on(Gossip.class, gossip -> {
            messages.add(gossip.message());
            return new GossipOk();
        });
    }

    @Override
    final void accept(long message) {
        messages.add(message);
        outbox.add(message);
        List<Long> delivered = new ArrayList<>();
        for (long each : undelivered()) {
            node.together(node.peers(), peer -> node.rpc(peer, new Gossip(each), GossipOk.class));
            delivered.add(each);
        }
        outbox.removeAll(delivered);
    }

    List<Long> undelivered() {
        return List.copyOf(outbox);
    }
}
