import module java.base;

/**
 * A broadcast node that gossips to the next nodes of a ring, and repeats itself every second. That is correct from
 * three nodes on: with two, the fan-out is 0. Scripts add their bugs.
 */
class RingMessages extends Messages {

    record Gossip(Set<Long> messages) {
    }

    RingMessages(Maelstrom.Node node) {
        super(node);
        node.hear(Gossip.class, (gossip, _) -> learn(gossip.messages()));
        node.every(1_000, this::repeat);
    }

    @Override
    void accept(long message) {
        messages.add(message);
        gossip(Set.of(message));
    }

    void learn(Set<Long> values) {
        if (messages.addAll(values)) {
            gossip(values);
        }
    }

    void repeat() {
        gossip(messages);
    }

    final void gossip(Set<Long> values) {
        List<String> ring = node.nodes();
        int own = ring.indexOf(node.id());
        steps().forEach(step -> node.send(ring.get((own + step) % ring.size()), new Gossip(values)));
    }

    /** How far ahead in the ring the nodes are that get its gossip. */
    IntStream steps() {
        return IntStream.rangeClosed(1, node.peers().size() / 2);
    }
}
