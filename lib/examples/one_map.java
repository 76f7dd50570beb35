///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Transactions on one node (level 6a): a map
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java

// maelstrom test --bin lib/examples/one_map.java
// test: -w txn-rw-register --node-count 1 --concurrency 2n --time-limit 20 --rate 1000
// test: --consistency-models read-uncommitted --availability total
//
// What it does. The node carries out the steps in order, on a map. Handlers take turns, and this one never waits, so
// transactions do not interleave.
//
// What is left out. With a second node, neither sees what the other has written.

record Txn(List<List<Object>> txn) {} // each step is ["r", key, null] or ["w", key, value]
record TxnOk(List<List<Object>> txn) {}

final Map<Object, Object> registers = new HashMap<>();

void main() {
    Maelstrom.serve(node -> node.on(Txn.class, this::execute));
}

TxnOk execute(Txn request) {
    for (List<Object> step : request.txn()) {
        Object key = step.get(1);
        if (step.get(0).equals("w")) {
            registers.put(key, step.get(2));
        } else {
            step.set(2, registers.get(key));
        }
    }
    return new TxnOk(request.txn());
}
