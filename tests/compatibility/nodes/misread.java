//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.2.4
//SOURCES lib/Maelstrom.java

// test: -w broadcast --node-count 3 --time-limit 4 --rate 10 --nemesis partition --nemesis-interval 1
//
// Reads a peer's reply as a record of another type, and never looks at it. With the argument "buggy", it does not
// retry, so a partition loses values.

static final int TIMEOUT_MILLIS = 500;

record Topology() {}
record TopologyOk() {}
record Broadcast(long message) {}
record BroadcastOk() {}
record Read() {}
record ReadOk(Set<Long> messages) {}
record Gossip(long message) {}
record GossipOk(boolean isNew) {}
record Receipt() {}

final Set<Long> messages = new TreeSet<>();
boolean isBuggy;

void main(String... args) {
    isBuggy = List.of(args).contains("buggy");
    Maelstrom.serve(node -> {
        node.on(Topology.class, _ -> new TopologyOk());
        node.on(Read.class, _ -> new ReadOk(messages));
        node.on(Gossip.class, gossip -> new GossipOk(messages.add(gossip.message())));
        node.on(Broadcast.class, request -> {
            messages.add(request.message());
            for (String peer : node.peers()) {
                node.after(0, () -> deliver(node, peer, new Gossip(request.message())));
            }
            return new BroadcastOk();
        });
    });
}

void deliver(Maelstrom.Node node, String peer, Gossip gossip) {
    do {
        try {
            node.rpc(peer, gossip, Receipt.class, TIMEOUT_MILLIS);
            return;
        } catch (Maelstrom.RpcError _) {
            node.log("no receipt from " + peer);
        }
    } while (!isBuggy);
}
