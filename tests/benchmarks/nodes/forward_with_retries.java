///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java

// A naive solution of 3c: a node forwards each new value to every peer, and repeats it until the peer acknowledges it.
// With the 25 nodes of 3d, one value costs more than a thousand messages.

record Topology() {}
record TopologyOk() {}
record Broadcast(long message) {}
record BroadcastOk() {}
record Read() {}
record ReadOk(Set<Long> messages) {}

static final long RETRY_MILLIS = 1_000;

final Set<Long> seen = new HashSet<>();
Maelstrom.Node node;

void main() {
    Maelstrom.serve(this::setUp);
}

void setUp(Maelstrom.Node node) {
    this.node = node;
    node.on(Topology.class, _ -> new TopologyOk());
    node.on(Read.class, _ -> new ReadOk(seen));
    node.on(Broadcast.class, (broadcast, sender) -> {
        boolean isNew = seen.add(broadcast.message());
        if (isNew) {
            forwardInBackground(broadcast, sender);
        }
        return new BroadcastOk();
    });
}

void forwardInBackground(Broadcast broadcast, String sender) {
    for (String peer : node.peers()) {
        if (!peer.equals(sender)) {
            node.after(0, () -> sendUntilAcknowledged(peer, broadcast));
        }
    }
}

void sendUntilAcknowledged(String peer, Broadcast broadcast) {
    boolean isAcknowledged = false;
    while (!isAcknowledged) {
        try {
            node.rpc(peer, broadcast, BroadcastOk.class, RETRY_MILLIS);
            isAcknowledged = true;
        } catch (Maelstrom.RpcError _) {
            // The request or its reply was lost.
        }
    }
}
