///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java

// level: 3b
//
// The bug: the loop that spreads values begins 150 ms after init, and ends for good if the topology has not come yet.

record Topology(Map<String, List<String>> topology) {}
record TopologyOk() {}
record Broadcast(long message) {}
record BroadcastOk() {}
record Read() {}
record ReadOk(Set<Long> messages) {}
record News(Set<Long> messages) {}

Set<Long> messages = new HashSet<>();
Map<String, List<String>> neighbours = new HashMap<>();

void main() {
    Maelstrom.serve(node -> {
        node.on(Topology.class, request -> {
            neighbours.putAll(request.topology());
            return new TopologyOk();
        });
        node.on(Broadcast.class, request -> {
            messages.add(request.message());
            return new BroadcastOk();
        });
        node.on(Read.class, _ -> new ReadOk(messages));
        node.hear(News.class, (news, _) -> messages.addAll(news.messages()));
        node.after(150, () -> {
            while (true) {
                neighbours.get(node.id()).forEach(neighbour -> node.send(neighbour, new News(messages)));
                node.sleep(500);
            }
        });
    });
}
