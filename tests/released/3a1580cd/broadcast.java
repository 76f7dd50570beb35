///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Challenge 3, Broadcast: eager push for speed, and anti-entropy for repair
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.2.4
//SOURCES lib/Maelstrom.java

import com.fasterxml.jackson.annotation.JsonFormat; // Jackson 3 has kept the old package of its annotations

// Challenges 3a to 3e, Broadcast: a value that one node gets is soon on all nodes. Guide: lib/docs/guide/broadcast.md
//
//     maelstrom test -w broadcast --bin broadcast.java --node-count 25 --time-limit 20 --rate 100 --latency 100
//
// What it does. A node appends its clients' values to a log of its own, and copies the logs of all other origins. The
// lengths of its copies form a version vector, which says exactly what it has. Values spread by two kinds of gossip:
//
// - Eager push, for speed. A node sends each new value to the first node, the hub. Every 240 ms, the hub sends all that
//   is new to everybody. That is two hops. Maelstrom's topology is not used, because its grid needs up to eight.
// - Anti-entropy, for repair. A node sends its version vector, the digest, to one peer after another. The peer answers
//   with the missing values. If it has none but is behind itself, it answers with its own digest.
//
// Why it is correct. A copy is always a prefix of its log, so late and duplicated messages do no harm. Every pair of
// nodes compares digests again and again, so a value crosses any path of working links, with or without the hub. A
// restarted node is a new incarnation: it begins a new log, and gets its old one back like any other.
//
// What it costs. About 2 server messages per operation for the command above; their size does not grow with the run.
// Without faults, a value is everywhere after 240 ms and two hops, which meets the limits of 3d and 3e. An argument
// sets that wait, which is longer at 3e, for fewer messages. While 25 JVMs warm up on one core, values can be late.
// test 3e: -- 1600
//
// What is left out. Without the hub, a value takes seconds; Plumtree would build a new tree. A digest keeps an entry
// for each incarnation that took a value. A killed node loses the values that no other node has yet.
//
// Try this. Replace `partners.getFirst()` with `node.id()`, and add --nemesis partition. Push alone loses values.

record Topology() {}
record TopologyOk() {}
record Broadcast(Object message) {}
record BroadcastOk() {}
record Read() {}
record ReadOk(Set<Object> messages) {}

record Digest(Map<String, Integer> lengths) {} // by origin
record Gossip(List<Segment> segments) {}
/** A part of an origin's log. As a JSON array, it needs no field names. */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
record Segment(String origin, int start, List<Object> values) {}

static final int MAX_ROUND_MILLIS = 1_100; // between digests: 25 nodes still repair a partition within 10 s

final Map<String, List<Object>> logs = new HashMap<>(); // by origin
final Set<Object> values = new LinkedHashSet<>(); // of all logs
Digest pushed = new Digest(Map.of()); // what the hub has sent to everybody

void main(String[] args) {
    long batchMillis = args.length > 0 ? Long.parseLong(args[0]) : 240;
    Maelstrom.serve(node -> {
        String hub = node.nodes().getFirst();
        String incarnation = node.id() + "-" + Integer.toUnsignedString(node.random().nextInt(), 36);
        node.on(Topology.class, _ -> new TopologyOk());
        node.on(Read.class, _ -> new ReadOk(values));
        node.on(Broadcast.class, request -> {
            Segment segment = new Segment(incarnation, length(incarnation), Arrays.asList(request.message()));
            append(segment);
            if (!node.id().equals(hub)) {
                node.send(hub, new Gossip(List.of(segment)));
            }
            return new BroadcastOk();
        });
        node.hear(Gossip.class, (gossip, peer) -> { // hear is like on, but without a reply
            for (Segment segment : gossip.segments()) {
                if (!append(segment)) { // an earlier message is lost or late
                    node.send(peer, digest());
                    return;
                }
            }
        });
        if (node.id().equals(hub)) {
            pushBatches(node, batchMillis);
        }
        if (!node.peers().isEmpty()) {
            startAntiEntropy(node);
        }
    });
}

/** Sets its next timer first: node.every would add the time of the sends, which is long on a busy machine. */
void pushBatches(Maelstrom.Node node, long batchMillis) {
    node.after(Math.max(1, batchMillis), () -> pushBatches(node, batchMillis));
    List<Segment> batch = missingFrom(pushed);
    pushed = digest();
    if (!batch.isEmpty()) {
        node.sendAll(node.peers(), new Gossip(batch));
    }
}

void startAntiEntropy(Maelstrom.Node node) {
    List<String> partners = new ArrayList<>(node.peers());
    Collections.shuffle(partners, node.random());
    long roundMillis = Math.min(100 * partners.size(), MAX_ROUND_MILLIS); // a small cluster can afford more rounds
    node.every(roundMillis, () -> {
        Collections.rotate(partners, 1);
        node.send(partners.getFirst(), digest());
    });
    node.hear(Digest.class, (theirs, peer) -> {
        List<Segment> missing = missingFrom(theirs);
        if (!missing.isEmpty()) {
            node.send(peer, new Gossip(missing));
        } else if (!theirs.lengths().equals(digest().lengths())) { // a record's own equals is slow at first
            node.send(peer, digest());
        }
    });
}

/** Adds those values of a segment that lie beyond the end of this node's copy. Returns false if there is a gap. */
boolean append(Segment segment) {
    if (segment.start() > length(segment.origin())) {
        return false;
    }
    logs.putIfAbsent(segment.origin(), new ArrayList<>());
    List<Object> log = logs.get(segment.origin());
    for (int i = log.size() - segment.start(); i < segment.values().size(); i++) {
        log.add(segment.values().get(i));
        values.add(log.getLast());
    }
    return true;
}

List<Segment> missingFrom(Digest theirs) {
    List<Segment> missing = new ArrayList<>();
    logs.forEach((origin, log) -> {
        int start = theirs.lengths().getOrDefault(origin, 0);
        if (start < log.size()) {
            missing.add(new Segment(origin, start, log.subList(start, log.size())));
        }
    });
    return missing;
}

Digest digest() {
    return new Digest(logs.keySet().stream().collect(Collectors.toMap(origin -> origin, this::length)));
}

int length(String origin) {
    return logs.getOrDefault(origin, List.of()).size();
}
