///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Challenge 3, Broadcast: a hub that collects and spreads the news
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.2.4
//SOURCES lib/Maelstrom.java

// Challenges 3a to 3e, Broadcast. A client gives a value to one node; soon a read on any node returns it.
//
//     maelstrom test -w broadcast --bin broadcast.java --node-count 25 --time-limit 20 --rate 100 --latency 100
//
// What it does. The first node is the hub, the others are leaves. A leaf forwards each new value to the hub at once.
// Every 240 ms, the hub sends all new values to each leaf, in one message:
//
//     leaf n1   ──7──╲
//     leaf n2   ────8─╲
//     hub  n0   ───────●─────────────●──────────
//     leaf n3                         ╲── 7, 8
//
// Why it is right. A partition loses messages. So every 4 s, the hub and the leaves also send each other all values.
//
// What it costs. 1.7 messages between nodes for each request; 12 if each value travelled alone. Without faults, a value
// is everywhere within 240 ms and two trips. For 3e, end the command with `-- 1600`: 0.76 messages, and 1600 ms instead
// of 240. The messages with all values grow: here they are nine tenths of the bytes.
//
// What is left out. The hub is a single point of failure: without it, the leaves learn nothing from each other.
// lib/examples/retry.java needs no hub, but more messages. A killed node loses what no other node has.

record Topology() {}
record TopologyOk() {}
record Broadcast(Object message) {}
record BroadcastOk() {}
record Read() {}
record ReadOk(Set<Object> messages) {}

record News(Collection<Object> values) {} // between the hub and a leaf

final Set<Object> values = new LinkedHashSet<>(); // in the order in which they came
int told; // how many of them the hub has sent to the leaves

void main(String[] args) {
    long period = args.length > 0 ? Long.parseLong(args[0]) : 240; // in ms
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
        node.hear(News.class, (news, _) -> values.addAll(news.values())); // hear: like on, but without a reply
        List<String> neighbours = isHub ? node.peers() : List.of(hub);
        // Try it without the next line, with --nemesis partition.
        node.every(4_000, () -> neighbours.forEach(each -> node.send(each, new News(values))));
        if (isHub) {
            node.every(period, () -> {
                List<Object> untold = values.stream().skip(told).toList();
                told = values.size();
                if (!untold.isEmpty()) {
                    neighbours.forEach(leaf -> node.send(leaf, new News(untold)));
                }
            });
        }
    });
}
