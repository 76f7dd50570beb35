import module java.base;

/** A broadcast in which a node queues its clients' values for each peer, until that peer acknowledges them. */
class QueuedMessages extends Messages {

    record Gossip(List<Long> messages) {
    }

    record GossipOk() {
    }

    private static final long PERIOD_MILLIS = 500;

    private final List<Set<Long>> backlogs = new ArrayList<>();

    QueuedMessages(Maelstrom.Node node) {
        super(node);
        node.on(Gossip.class, gossip -> {
            messages.addAll(gossip.messages());
            return new GossipOk();
        });
        for (String peer : node.peers()) {
            Set<Long> backlog = new LinkedHashSet<>();
            backlogs.add(backlog);
            node.every(PERIOD_MILLIS, () -> deliver(peer, backlog));
        }
    }

    @Override
    final void accept(long message) {
        messages.add(message);
        backlogs.forEach(backlog -> enqueue(backlog, message));
    }

    void enqueue(Set<Long> backlog, long message) {
        backlog.add(message);
    }

    List<Long> nextBatch(Set<Long> backlog) {
        return List.copyOf(backlog);
    }

    private void deliver(String peer, Set<Long> backlog) {
        if (!backlog.isEmpty()) {
            List<Long> batch = nextBatch(backlog);
            Retry.forever(() -> node.rpc(peer, new Gossip(batch), GossipOk.class, PERIOD_MILLIS));
            batch.forEach(backlog::remove);
        }
    }
}
