//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java

// A broadcast or counter node that gossips all its values twice a second. A counter's delta is a value's last digit.
// The argument adds more traffic. "correct" adds none; "chatty", "flood" and "retry" are wasteful, but correct;
// "storm", "pingpong", "leak" and "append" are bugs. The nodes in Go and Python have "correct", "storm" and "leak".
// With the bugs "self", "selfping" and "everyone", a node also sends to itself.
// With the bug "resend", a handler and a timer send the same type of message.

record Topology() {}
record TopologyOk() {}
record Broadcast(long message) {}
record BroadcastOk() {}
record Add(long delta) {}
record AddOk() {}
record Read() {}
record ReadOk(Collection<Long> messages) {}
record Gossip(Collection<Long> values) {}
record Forward(long value) {}
record Offer(long value) {}
record Ack(long value) {}
record Ping(long hops) {}

interface Counter {
    record ReadOk(long value) {}
}

Maelstrom.Node node;
String mode;
Collection<Long> values;
final Set<String> acknowledged = new HashSet<>();
boolean isBroadcast;

void gossip(long periodMillis, Collection<Long> state) {
    node.every(periodMillis, () -> node.peers().forEach(peer -> node.send(peer, new Gossip(state)))); // ticks
}

void retry(String peer, long value) {
    if (!acknowledged.contains(peer + " " + value)) {
        node.send(peer, new Offer(value));
        node.after(100, () -> retry(peer, value));
    }
}

void learn(long value) {
    boolean isNew = values.add(value);
    if (mode.equals("storm") || mode.equals("flood") && isNew) {
        node.peers().forEach(peer -> node.send(peer, new Forward(value))); // forwards
    } else if (mode.equals("leak")) {
        gossip(100, List.of(value));
    } else if (mode.equals("retry")) {
        node.peers().forEach(peer -> retry(peer, value));
    } else if (mode.equals("pingpong")) {
        node.peers().forEach(peer -> node.send(peer, new Ping(0)));
    } else if (mode.equals("self")) {
        node.send("n0", new Forward(value)); // delegates
    } else if (mode.equals("selfping")) {
        node.send(node.id(), new Ping(0));
    } else if (mode.equals("everyone")) {
        node.nodes().forEach(each -> node.send(each, new Forward(value))); // floods
    } else if (mode.equals("resend")) {
        node.peers().forEach(peer -> node.send(peer, new Ack(value)));
        node.after(5_000, () ->
                node.every(100, () -> node.peers().forEach(peer -> node.send(peer, new Ack(value))))); // repeats
    }
}

void main(String... args) {
    mode = args[0];
    values = mode.equals("append") ? new ArrayList<>() : new TreeSet<>();
    Maelstrom.serve(node -> {
        this.node = node;
        gossip(mode.equals("chatty") ? 10 : 500, values);
        node.on(Topology.class, _ -> {
            isBroadcast = true;
            return new TopologyOk();
        });
        node.on(Broadcast.class, request -> {
            learn(request.message());
            return new BroadcastOk();
        });
        node.on(Add.class, request -> {
            learn(node.random().nextLong(1L << 40) * 10 + request.delta());
            return new AddOk();
        });
        node.on(Read.class, _ -> isBroadcast ? new ReadOk(values)
                : new Counter.ReadOk(values.stream().mapToLong(value -> value % 10).sum()));
        node.hear(Gossip.class, (gossip, _) -> values.addAll(gossip.values()));
        node.hear(Forward.class, (forward, _) -> learn(forward.value()));
        node.hear(Offer.class, (offer, from) -> {
            values.add(offer.value());
            node.send(from, new Ack(offer.value()));
        });
        node.hear(Ack.class, (ack, from) -> acknowledged.add(from + " " + ack.value()));
        node.hear(Ping.class, (ping, from) -> node.send(from, new Ping(ping.hops() + 1))); // returns
    });
}
