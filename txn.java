///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Challenge 6, Transactions: always available, even during a partition
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES lib/Maelstrom.java

import com.fasterxml.jackson.annotation.JsonFormat; // Jackson 3 has kept the old package of its annotations

// Challenges 6a to 6c, Transactions. A transaction reads and writes registers (shared variables). Nodes must answer at
// once, even during a partition. Guide: lib/docs/guide/transactions.md
//
//     maelstrom test -w txn-rw-register --bin txn.java --node-count 2 --concurrency 2n --time-limit 20 --rate 1000 \
//         --consistency-models read-committed --availability total --nemesis partition
//
// What it does. Each node runs transactions on its own replica of all registers. The last writer wins, by Lamport
// timestamps: a transaction gets one above all that its node has seen, and its origin breaks a tie.
//
// Replicas converge by anti-entropy with deltas, as in Scuttlebutt. Every 500 ms, a node sends its peers a digest: a
// version vector with the newest timestamp that it has from each origin. A peer answers with all newer writes.
//
// Why it is correct. Read committed forbids reading the writes of a failed transaction (G1a) or an unfinished one
// (G1b). Here none fails, each runs without a break, and a delta, which has all that its receiver lacks, is applied in
// one step. It also forbids cycles of overwrites (G0) or of overwrites and reads (G1c). Here both follow the order of
// the timestamps. A restarted node is a new incarnation, whose empty digest gets everything.
//
// What it costs. On n nodes, 2n(n-1) digests a second, and at most as many deltas, whatever the load. For the command
// above, that is under 0.01 server messages per operation. A delta has at most one write per origin and changed key.
//
// What is left out. If two nodes change a register at the same time, one change is lost. A killed node loses what no
// other has. Until it has caught up, its clock is behind, so its writes may lose to older ones.
//
// Try this. Replace `Write::origin` with `_ -> 0`. Nothing breaks a tie then, and the replicas diverge.

record Txn(List<Op> txn) {}
record TxnOk(List<Op> txn) {}
/** In JSON, {@code ["r", key, null]} or {@code ["w", key, value]}. */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
record Op(Kind kind, Object key, Object value) {}
enum Kind { r, w }

record Write(Object key, Object value, long timestamp, String origin) {}
record Digest(String incarnation, Map<String, Long> timestamps) { // by origin
    boolean lacks(Write write) {
        return write.timestamp() > timestamps.getOrDefault(write.origin(), 0L);
    }
}
record Delta(String receiver, List<Write> writes) {}

final Comparator<Write> order = Comparator.comparingLong(Write::timestamp).thenComparing(Write::origin);
final Map<Object, Write> registers = new HashMap<>(); // the winner for each key
/** A compacted log for each origin: its last write to each key, oldest first. */
final Map<String, SequencedMap<Object, Write>> logs = new HashMap<>();
long clock; // the largest timestamp that this node has seen
String incarnation; // the origin of this node's writes

void main() {
    Maelstrom.serve(node -> {
        incarnation = node.id() + "-" + Long.toUnsignedString(node.random().nextLong(), 36);
        node.on(Txn.class, this::execute);
        node.every(500, () -> node.peers().forEach(peer -> node.send(peer, digest())));
        node.hear(Digest.class, (theirs, peer) -> {
            List<Write> missing = missingFrom(theirs);
            if (!missing.isEmpty()) {
                node.send(peer, new Delta(theirs.incarnation(), missing));
            }
        });
        node.hear(Delta.class, (delta, _) -> {
            if (incarnation.equals(delta.receiver())) { // a delta for an earlier incarnation would leave a gap
                Digest before = digest();
                delta.writes().stream().filter(before::lacks).forEach(this::apply);
            }
        });
    });
}

TxnOk execute(Txn request) {
    long timestamp = clock + 1;
    List<Op> done = new ArrayList<>();
    for (Op op : request.txn()) {
        if (op.kind() == Kind.w) {
            apply(new Write(op.key(), op.value(), timestamp, incarnation));
        }
        Write current = registers.get(op.key());
        done.add(new Op(op.kind(), op.key(), current == null ? null : current.value()));
    }
    return new TxnOk(done);
}

void apply(Write write) {
    clock = Math.max(clock, write.timestamp());
    logs.computeIfAbsent(write.origin(), _ -> new LinkedHashMap<>()).putLast(write.key(), write);
    Write current = registers.get(write.key());
    if (current == null || order.compare(write, current) >= 0) { // equal if a transaction writes a key twice
        registers.put(write.key(), write);
    }
}

Digest digest() {
    Map<String, Long> timestamps = new HashMap<>();
    logs.forEach((origin, log) -> timestamps.put(origin, log.lastEntry().getValue().timestamp()));
    return new Digest(incarnation, timestamps);
}

/** Reads each log from its end, so the work does not grow with the number of keys. */
List<Write> missingFrom(Digest theirs) {
    List<Write> newestFirst = new ArrayList<>();
    logs.values().forEach(log -> log.reversed().values().stream().takeWhile(theirs::lacks).forEach(newestFirst::add));
    return newestFirst.reversed();
}
