///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Transactions (level 6b): each node answers alone, and the last writer wins
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java

// maelstrom test --bin lib/examples/last_writer.java
// test: -w txn-rw-register --node-count 2 --concurrency 2n --time-limit 20 --rate 1000
// test: --consistency-models read-uncommitted --availability total --nemesis partition
//
// What it does. A node answers from its own copy, and sends each write to its peers. A partition loses some, so once a
// second it also sends all registers.
//
// Why it is correct. A transaction gets a Lamport timestamp, above all that its node has seen, and the node's name
// breaks a tie. Every node keeps the write that is last in this order, so all agree, and on every key in the same way.
//
// What is left out. A peer can read a value that its transaction goes on to replace.

record Txn(List<List<Object>> txn) {} // each step is ["r", key, null] or ["w", key, value]
record TxnOk(List<List<Object>> txn) {}

record Write(Object key, Object value, long timestamp, String origin, int number) {} // numbered within its transaction
record Gossip(Collection<Write> writes) {}

final Comparator<Write> order =
        Comparator.comparingLong(Write::timestamp).thenComparing(Write::origin).thenComparingInt(Write::number);
final Map<Object, Write> registers = new HashMap<>();
long clock; // the largest timestamp that this node has seen

void main() {
    Maelstrom.serve(node -> {
        node.on(Txn.class, request -> execute(node, request));
        node.hear(Gossip.class, (gossip, _) -> gossip.writes().forEach(this::apply));
        node.every(1_000, () -> tell(node, registers.values()));
    });
}

TxnOk execute(Maelstrom.Node node, Txn request) {
    long timestamp = clock + 1;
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
    clock = Math.max(clock, write.timestamp());
    registers.merge(write.key(), write, BinaryOperator.maxBy(order));
}

void tell(Maelstrom.Node node, Collection<Write> writes) {
    node.peers().forEach(peer -> node.send(peer, new Gossip(writes)));
}
