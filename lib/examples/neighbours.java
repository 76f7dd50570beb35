///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Broadcast (level 3b) along the topology that Maelstrom offers
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java

// maelstrom test --bin lib/examples/neighbours.java
// test: -w broadcast --node-count 5 --time-limit 20 --rate 10
// level: 3b
//
// What it does. A node passes each new value to its neighbours, except the one that sent it. Use it to compare
// topologies, such as --topology grid, line and tree4.
//
// What is left out. Nothing is sent again, so a partition loses values, as in flooding.java.

record Topology(Map<String, List<String>> topology) {}
record TopologyOk() {}
record Broadcast(long message) {}
record BroadcastOk() {}
record Read() {}
record ReadOk(Set<Long> messages) {}

record Gossip(long value) {}

final Set<Long> messages = new TreeSet<>();
List<String> neighbours;

void main() {
    Maelstrom.serve(node -> {
        neighbours = node.peers(); // a peer's value can arrive before the topology
        node.on(Topology.class, request -> {
            neighbours = request.topology().get(node.id());
            return new TopologyOk();
        });
        node.on(Broadcast.class, request -> {
            spread(node, request.message(), node.id());
            return new BroadcastOk();
        });
        node.hear(Gossip.class, (gossip, from) -> spread(node, gossip.value(), from));
        node.on(Read.class, _ -> new ReadOk(messages));
    });
}

void spread(Maelstrom.Node node, long value, String from) {
    if (messages.add(value)) {
        for (String neighbour : neighbours) {
            if (!neighbour.equals(from)) {
                node.send(neighbour, new Gossip(value));
            }
        }
    }
}
