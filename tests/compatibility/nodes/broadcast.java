//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.2.4
//SOURCES lib/Maelstrom.java

// test: -w broadcast --node-count 3 --time-limit 4 --rate 40 --nemesis partition --nemesis-interval 1
//
// Sends each value to each peer until that confirms it. With the argument "buggy", it acknowledges one value and drops
// it. Every official run has that value and the quiet run does not, so a level gets as far as its official run.

static final long DROPPED_VALUE = 30;
static final int RETRY_MILLIS = 500;

record Topology() {}
record TopologyOk() {}
record Broadcast(long message) {}
record BroadcastOk() {}
record Read() {}
record ReadOk(Set<Long> messages) {}
record Gossip(Set<Long> messages) {}
record Confirmation(Set<Long> messages) {}

final Set<Long> messages = new TreeSet<>();
final Map<String, Set<Long>> unconfirmed = new TreeMap<>();

void main(String... args) {
    boolean isBuggy = List.of(args).contains("buggy");
    Maelstrom.serve(node -> {
        node.on(Topology.class, _ -> new TopologyOk());
        node.on(Read.class, _ -> new ReadOk(messages));
        node.on(Broadcast.class, request -> {
            if (!isBuggy || request.message() != DROPPED_VALUE) {
                messages.add(request.message());
                for (String peer : node.peers()) {
                    unconfirmed.computeIfAbsent(peer, _ -> new TreeSet<>()).add(request.message());
                    node.send(peer, new Gossip(Set.of(request.message())));
                }
            }
            return new BroadcastOk();
        });
        node.hear(Gossip.class, (gossip, peer) -> {
            messages.addAll(gossip.messages());
            node.send(peer, new Confirmation(new TreeSet<>(gossip.messages())));
        });
        node.hear(Confirmation.class, (confirmation, peer) -> unconfirmed.get(peer).removeAll(confirmation.messages()));
        node.every(RETRY_MILLIS, () -> unconfirmed.forEach((peer, values) -> {
            if (!values.isEmpty()) {
                node.send(peer, new Gossip(values));
            }
        }));
    });
}
