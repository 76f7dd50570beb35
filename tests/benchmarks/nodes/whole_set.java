///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java

// Sends all that it knows to every peer, twice a second. Those are few messages, but they grow with the run.
// An argument sets another interval, in milliseconds.

record Topology() {}
record TopologyOk() {}
record Broadcast(long message) {}
record BroadcastOk() {}
record Read() {}
record ReadOk(Set<Long> messages) {}
record State(Set<Long> values) {}

static final long DEFAULT_INTERVAL_MILLIS = 500;

final Set<Long> values = new HashSet<>();

void main(String... args) {
    long intervalMillis = args.length > 0 ? Long.parseLong(args[0]) : DEFAULT_INTERVAL_MILLIS;
    Maelstrom.serve(node -> {
        node.on(Topology.class, _ -> new TopologyOk());
        node.on(Read.class, _ -> new ReadOk(values));
        node.on(Broadcast.class, request -> {
            values.add(request.message());
            return new BroadcastOk();
        });
        node.hear(State.class, (state, _) -> values.addAll(state.values()));
        node.every(intervalMillis, () -> node.peers().forEach(peer -> node.send(peer, new State(values))));
    });
}
