///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java

// test: -w broadcast --node-count 2 --rate 100 --time-limit 10 --latency 100 --latency-dist exponential
// convicted of: lost
// level: 3b
//
// The bug: a node takes gossip for a duplicate if it already has later gossip from that peer.

record Topology() {}
record TopologyOk() {}
record Broadcast(long message) {}
record BroadcastOk() {}
record Read() {}
record ReadOk(Set<Long> messages) {}
record Gossip(long number, long message) {}

final Set<Long> messages = new TreeSet<>();
final Map<String, Long> latestNumbers = new HashMap<>();
long sent;

void main() {
    Maelstrom.serve(node -> {
        node.on(Topology.class, _ -> new TopologyOk());
        node.on(Read.class, _ -> new ReadOk(messages));
        node.on(Broadcast.class, request -> {
            messages.add(request.message());
            node.sendAll(node.peers(), new Gossip(++sent, request.message()));
            return new BroadcastOk();
        });
        node.hear(Gossip.class, (gossip, from) -> {
            if (gossip.number() > latestNumbers.getOrDefault(from, 0L)) {
                latestNumbers.put(from, gossip.number());
                messages.add(gossip.message());
            }
        });
    });
}
