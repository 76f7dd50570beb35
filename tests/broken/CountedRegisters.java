import module java.base;

/** Replicas in which each register counts its versions. The highest version wins, and the node's name breaks a tie. */
class CountedRegisters extends Registers {

    record Write(Object key, Object value, long version, String node) {
    }

    record Writes(List<Write> writes) {
    }

    record WritesOk() {
    }

    private static final long PERIOD_MILLIS = 200;
    private static final Comparator<Write> ORDER = Comparator.comparing(Write::version).thenComparing(Write::node);

    private final Map<Object, Write> newest = new HashMap<>();
    private final List<List<Write>> backlogs = new ArrayList<>();

    CountedRegisters(Maelstrom.Node node) {
        super(node);
        node.on(Writes.class, request -> {
            request.writes().forEach(this::receive);
            return new WritesOk();
        });
        for (String peer : node.peers()) {
            List<Write> backlog = new ArrayList<>();
            backlogs.add(backlog);
            node.every(PERIOD_MILLIS, () -> deliver(peer, backlog));
        }
    }

    @Override
    final List<List<Object>> perform(List<List<Object>> txn) {
        writes(txn).forEach((key, value) -> {
            long version = newest.containsKey(key) ? newest.get(key).version() + 1 : 1;
            Write write = new Write(key, value, version, node.id());
            newest.put(key, write);
            backlogs.forEach(backlog -> backlog.add(write));
        });
        return super.perform(txn);
    }

    void receive(Write write) {
        database.put(write.key(), newest.merge(write.key(), write, BinaryOperator.maxBy(ORDER)).value());
    }

    private void deliver(String peer, List<Write> backlog) {
        if (!backlog.isEmpty()) {
            List<Write> batch = List.copyOf(backlog);
            Retry.forever(() -> node.rpc(peer, new Writes(batch), WritesOk.class, 1_000));
            backlog.subList(0, batch.size()).clear();
        }
    }
}
