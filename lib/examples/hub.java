///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Broadcast (level 3e) with few messages: a star topology, and batches
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java

// maelstrom test --bin lib/examples/hub.java
// test: -w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100
//
// What it does. This is eager push on a star topology, with batching. The first node is the hub, the others are leaves.
// A leaf forwards each new value to the hub at once. Every 240 ms, the hub sends all new values to each leaf:
//
//     leaf n1   ──7──╲
//     leaf n2   ────8─╲
//     hub  n0   ───────●─────────────●──────────
//     leaf n3                         ╲── 7, 8
//
// Why it is correct. A partition loses messages. So every 4 s, the hub and the leaves also send each other all values.
// This is anti-entropy by full state transfer. The values are a grow-only set, so it does no harm to get one twice.
//
// What it costs. 1.7 server messages per operation; 12 if each value travelled alone. Without faults, a value is
// everywhere after 240 ms and two hops. If the command ends with `-- 1600`: 0.76 messages, but 1600 ms.
//
// What is still wrong. The official tests notice neither of these flaws. The next step, broadcast.java, fixes both:
//
// - The hub is a single point of failure. While it is unreachable, the leaves exchange nothing, although they are
//   connected. The cure is anti-entropy between all peers.
// - Every value is sent again for ever, so the bytes per operation grow with the run. The cure is to compare digests,
//   such as version vectors, and to send only what is missing.

record Topology() {}
record TopologyOk() {}
record Broadcast(Object message) {}
record BroadcastOk() {}
record Read() {}
record ReadOk(Set<Object> messages) {}

record Gossip(Collection<Object> values) {} // between the hub and a leaf

final Set<Object> values = new LinkedHashSet<>(); // in the order in which they came
int sent; // how many of them the hub has sent to the leaves

void main(String[] args) {
    long batchMillis = args.length > 0 ? Long.parseLong(args[0]) : 240;
    Maelstrom.serve(node -> {
        String hub = node.nodes().getFirst();
        boolean isHub = node.id().equals(hub);
        node.on(Topology.class, _ -> new TopologyOk());
        node.on(Read.class, _ -> new ReadOk(values));
        node.on(Broadcast.class, request -> {
            if (values.add(request.message()) && !isHub) {
                node.send(hub, request); // asks for no reply
            }
            return new BroadcastOk();
        });
        node.hear(Gossip.class, (gossip, _) -> values.addAll(gossip.values())); // hear: like on, but without a reply
        List<String> neighbours = isHub ? node.peers() : List.of(hub);
        node.every(4_000, () -> neighbours.forEach(each -> node.send(each, new Gossip(values))));
        if (isHub) {
            node.every(batchMillis, () -> {
                List<Object> batch = values.stream().skip(sent).toList();
                sent = values.size();
                if (!batch.isEmpty()) {
                    neighbours.forEach(leaf -> node.send(leaf, new Gossip(batch)));
                }
            });
        }
    });
}
