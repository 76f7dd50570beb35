///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Challenge 3, Broadcast, with the fewest messages: a star whose leaves wait for the hub
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java ../Replica.java ../Rhythm.java

// The same as ../../broadcast.java, with fewer messages. Read that page first.
//
//     maelstrom challenge 3d lib/records/broadcast.java
//
// 3d allows that reads miss a value for up to 600 ms. 3e allows 2 s, so there a larger T (see below) saves more:
// test 3e: -- 1740
//
// What it does. The nodes form a star: the first node is the hub, all others are leaves. Every T = 400 ms the hub
// flushes, if there is news: it sends each leaf all that is new, in one message. A leaf holds its own news until just
// before the flush, because at the hub it would only wait. ../Rhythm.java works out when that is.
//
//     leaf n1   ──7───────────╲
//     leaf n2   ─────8─────────╲    just in time for the flush
//     hub  n0   ────────────────●────────────────────●──────     every T ms
//     leaf n3   ─────────────────╲ 7, 8 in one message
//
// Why it is right. Each message says what its sender has, and brings all that the receiver has not confirmed. So the
// next message repairs what a lost one broke. A node that does not confirm is asked what it has. If the hub has not
// confirmed for 4 s (9 s in 3e), a leaf exchanges news with other leaves: values travel around a partition. This is in
// ../Replica.java.
//
// What it costs. In each T of 3d, clients ask for 40 operations, and some 14 of the 24 leaves get new values. So the
// leaves send 14 messages and the hub 24: 0.95 for each operation. A run counts a little more, because news that comes
// up just before a flush goes in a message of its own. Holding the news saves messages at both levels.
// ../docs/benchmarks.md has the results.
//
// A value takes up to T and two hops of 100 ms. Reads miss it for one hop less, 500 ms at most: Maelstrom has one queue
// for each node, so a read waits behind a flush that is on its way. When messages are late, the hub flushes sooner, by
// a quarter of T at most. On a slow or busy machine that is not always enough: see README.md.
//
// What is left out. Nothing is on disk: a killed node loses values that it has not yet replicated. After a restart it
// gets all others back. All values stay in memory, because reads return all of them.

record Topology() {}
record TopologyOk() {}
record Broadcast(Object message) {}
record BroadcastOk() {}
record Read() {}
record ReadOk(Collection<Object> messages) {}

/** News, and with it the time: a leaf says how long its news has waited, the hub when it flushes. */
record Gossip(Replica.Message<Object> update, Rhythm.Beat beat) {}

final long T_MILLIS = 400; // T and one hop is 500 ms; 3d allows 600, and Maelstrom itself can pause for 100
final long GRACE_MILLIS = 500; // a confirmation may take T and this: two hops of 100 ms, and time for busy machines

Maelstrom.Node node;
Replica<Object> replica;
Rhythm rhythm;
final Set<Object> values = new LinkedHashSet<>();

BroadcastOk broadcast(Broadcast request) {
    if (!values.contains(request.message())) {
        replica.append(request.message()); // adds it to values, too
        rhythm.schedule(node.now());
    }
    return new BroadcastOk();
}

void hear(Gossip gossip, String from) {
    long newsSince = rhythm.hear(gossip.beat(), from);
    if (replica.hear(gossip.update(), from)) { // a neighbour lacks what came
        rhythm.schedule(newsSince);
    }
}

/**
 * Sends a gossip to this node itself, where the replica ignores it. A JVM is slow to write and read its first message
 * of a type, and otherwise all 24 leaves would pay for that at once: in the first flush, while reads miss its values.
 */
void warmUp() {
    List<Replica.Entry<Object>> news = List.of(new Replica.Entry<>(node.id(), 0, 0));
    Replica.Message<Object> update = new Replica.Message<>(Map.of(node.id(), 1), news, false);
    node.send(node.id(), new Gossip(update, new Rhythm.Beat(node.now(), 0)));
}

/** A restarted node has forgotten how many values it had. So each start gets a name of its own. */
String nameOfThisStart() {
    return node.id() + "-" + node.random().nextInt(1_000_000_000);
}

void main(String[] args) {
    long period = args.length > 0 ? Long.parseLong(args[0]) : T_MILLIS;
    Maelstrom.serve(node -> {
        this.node = node;
        String hub = node.nodes().getFirst();
        List<String> neighbours = node.id().equals(hub) ? node.peers() : List.of(hub);
        replica = new Replica<>(node, nameOfThisStart(), neighbours, period + GRACE_MILLIS,
                (to, update) -> node.send(to, new Gossip(update, rhythm.beat(to))),
                (value, _) -> values.add(value));
        rhythm = new Rhythm(node, hub, period, replica::tellAll);
        node.on(Topology.class, _ -> new TopologyOk());
        node.on(Broadcast.class, this::broadcast);
        node.on(Read.class, _ -> new ReadOk(values));
        node.hear(Gossip.class, this::hear);
        warmUp();
    });
}
