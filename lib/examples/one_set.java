///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Broadcast on one node (level 3a): a set
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java

// maelstrom test --bin lib/examples/one_set.java
// test: -w broadcast --node-count 1 --time-limit 20 --rate 10
//
// What it does. The node keeps its values in a set, so a value that arrives twice counts once.
//
// What is left out. With a second node, each knows only the values of its own clients.

record Topology() {}
record TopologyOk() {}
record Broadcast(long message) {}
record BroadcastOk() {}
record Read() {}
record ReadOk(Set<Long> messages) {}

final Set<Long> messages = new TreeSet<>();

void main() {
    Maelstrom.serve(node -> {
        node.on(Topology.class, _ -> new TopologyOk());
        node.on(Broadcast.class, request -> {
            messages.add(request.message());
            return new BroadcastOk();
        });
        node.on(Read.class, _ -> new ReadOk(messages));
    });
}
