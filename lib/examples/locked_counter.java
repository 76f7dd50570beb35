///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Challenge 4 with a bug: a counter that can stay locked
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java

// maelstrom test --bin lib/examples/locked_counter.java
// test: -w g-counter --node-count 3 --rate 100 --time-limit 20 --nemesis loss --require liveness
//
// What it does. Each node keeps its sum under a key of its own in lin-kv. A flag lets it add only one amount at a time.
//
// Buggy: if the store does not answer, the flag stays set, and the node never adds again.

record Add(long delta) {}
record AddOk() {}
record Read() {}
record ReadOk(long value) {}

boolean isLocked;

void main() {
    Maelstrom.serve(node -> {
        node.on(Add.class, request -> add(node, request.delta()));
        node.on(Read.class, _ -> new ReadOk(node.together(node.nodes(), key -> node.linKv().readOr(key, 0L)).stream()
                .mapToLong(Long::longValue).sum()));
    });
}

AddOk add(Maelstrom.Node node, long delta) {
    if (!node.waitUntil(() -> !isLocked, 1_000)) {
        throw new Maelstrom.RpcError(Maelstrom.Code.TEMPORARILY_UNAVAILABLE, "locked");
    }
    isLocked = true;
    node.linKv().update(node.id(), 0L, sum -> sum + delta);
    isLocked = false;
    return new AddOk();
}
