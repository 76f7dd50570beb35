///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Transactions (level 6b) with a bug: the write that arrives last wins
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java

// maelstrom test --bin lib/examples/last_arrival.java
// test: -w txn-rw-register --node-count 2 --concurrency 2n --time-limit 20 --rate 1000
// test: --consistency-models read-uncommitted --availability total --nemesis partition
// level: 6b
//
// What it does. This is one_map.java on several nodes. A node sends each write to its peers, which store it.
//
// Buggy: if two nodes write one key at the same time, each ends with the other's value. And a write that a partition
// has dropped is never sent again.

record Txn(List<List<Object>> txn) {} // each step is ["r", key, null] or ["w", key, value]
record TxnOk(List<List<Object>> txn) {}

record Write(Object key, Object value) {}

final Map<Object, Object> registers = new HashMap<>();

void main() {
    Maelstrom.serve(node -> {
        node.on(Txn.class, request -> execute(node, request));
        node.hear(Write.class, (write, _) -> registers.put(write.key(), write.value()));
    });
}

TxnOk execute(Maelstrom.Node node, Txn request) {
    for (List<Object> step : request.txn()) {
        Object key = step.get(1);
        if (step.get(0).equals("w")) {
            registers.put(key, step.get(2));
            node.peers().forEach(peer -> node.send(peer, new Write(key, step.get(2))));
        } else {
            step.set(2, registers.get(key));
        }
    }
    return new TxnOk(request.txn());
}
