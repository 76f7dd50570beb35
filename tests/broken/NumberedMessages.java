import module java.base;

/** A broadcast in which a node numbers the values that it sends, so that its peers can ignore duplicates. */
class NumberedMessages extends Messages {

    record Id(String origin, long number) {
    }

    record Gossip(Id id, long message) {
    }

    private final Set<Id> seen = new HashSet<>();
    private long sent;

    NumberedMessages(Maelstrom.Node node) {
        super(node);
        node.hear(Gossip.class, (gossip, _) -> {
            if (seen.add(gossip.id())) {
                messages.add(gossip.message());
            }
        });
    }

    @Override
    final void accept(long message) {
        messages.add(message);
        Gossip gossip = new Gossip(new Id(node.id(), nextNumber()), message);
        node.peers().forEach(peer -> node.send(peer, gossip));
    }

    long nextNumber() {
        return sent++;
    }
}
