///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Transactions (level 6b) with a bug: the wall clock decides which write is the last
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java

// maelstrom test --bin lib/examples/wall_clock.java
// test: -w txn-rw-register --node-count 2 --concurrency 2n --time-limit 20 --rate 1000
// test: --consistency-models read-uncommitted --availability total --nemesis partition
// level: 6b
//
// What it does. A node answers from its own copy, and sends each write to its peers with the time of its transaction.
// Every node keeps the write with the highest time. Once a second, a node also sends all registers.
//
// Buggy: a later write does not always get a higher time. Its node's clock may be behind, or both writes may fall into
// one millisecond. last_writer.java uses a Lamport clock instead.

record Txn(List<List<Object>> txn) {} // each step is ["r", key, null] or ["w", key, value]
record TxnOk(List<List<Object>> txn) {}

record Write(Object key, Object value, long timestamp, String origin, int number) {} // numbered within its transaction
record Gossip(Collection<Write> writes) {}

final Comparator<Write> order =
        Comparator.comparingLong(Write::timestamp).thenComparing(Write::origin).thenComparingInt(Write::number);
final Map<Object, Write> registers = new HashMap<>();

void main() {
    Maelstrom.serve(node -> {
        node.on(Txn.class, request -> execute(node, request));
        node.hear(Gossip.class, (gossip, _) -> gossip.writes().forEach(this::apply));
        node.every(1_000, () -> tell(node, registers.values()));
    });
}

TxnOk execute(Maelstrom.Node node, Txn request) {
    long timestamp = System.currentTimeMillis();
    List<Write> writes = new ArrayList<>();
    for (List<Object> step : request.txn()) {
        Object key = step.get(1);
        if (step.get(0).equals("w")) {
            writes.add(new Write(key, step.get(2), timestamp, node.id(), writes.size()));
            apply(writes.getLast());
            tell(node, List.of(writes.getLast()));
        } else {
            step.set(2, registers.containsKey(key) ? registers.get(key).value() : null);
        }
    }
    return new TxnOk(request.txn());
}

void apply(Write write) {
    registers.merge(write.key(), write, BinaryOperator.maxBy(order));
}

void tell(Maelstrom.Node node, Collection<Write> writes) {
    node.peers().forEach(peer -> node.send(peer, new Gossip(writes)));
}
