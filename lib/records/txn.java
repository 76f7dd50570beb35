///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Challenge 6, Transactions, with the fewest messages
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java ../Replica.java

import com.fasterxml.jackson.annotation.JsonFormat;

// The same as ../../txn.java, with fewer messages, because a message also confirms what has arrived. Read that page
// first. A transaction is a list of reads and writes; a register holds one value. The node that gets a transaction must
// answer at once, even during a partition (total availability).
//
//     maelstrom challenge 6c lib/records/txn.java
//
// What it does. Every node has all registers. It runs a transaction on its own copy, and later tells the others what
// the transaction wrote. Three things must not happen:
// - A reader sees half a transaction. So the writes of a transaction travel in one piece. A handler that does not wait
//   runs undisturbed, so nobody sees half of them applied.
// - A reader sees an effect before its cause: n0 writes x, n1 reads that and writes y, and n2 hears of y first. So
//   every node passes on writes in the order in which it applied them, and peers keep that order (../Replica.java).
// - Two nodes keep different values for ever: both write x, and each hears of the other's x last. So each transaction
//   that writes gets a number, larger than all numbers that its node has seen (a Lamport clock). The write with the
//   larger number wins everywhere. If two numbers are equal, the larger node name wins.
//
// Why it is right. These three rules give causal consistency with atomic visibility. Elle, Maelstrom's checker of
// transactions, calls it causal-cerone. 6b and 6c ask for less: read-uncommitted and read-committed.
// ../docs/guide/transactions.md says which models are stronger, and why a node that answers at once cannot keep them.
//
// What it costs. A node sends about one message every 0.5 s, and none when idle; ../docs/benchmarks.md has the
// results. A transaction waits for nobody. With two nodes, the other one sees it within half a
// second and a hop. With more, a node tells one at a time, but news also travels through others. A node keeps the
// registers in memory and, while a peer is unreachable, all transactions that the peer has missed.
//
// What is left out. Nothing is on disk: a killed node loses the transactions that no other node has. It must not come
// back: its peers would take its new transactions for old ones. If it does come back, it refuses all requests as soon
// as a peer has answered it.

record Txn(List<Op> txn) {}
record TxnOk(List<Op> txn) {}

/** A read or a write, in JSON {@code ["r", key, value]} or {@code ["w", key, value]}. */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
record Op(String f, Object key, Object value) {}

/** What a transaction wrote, and its number. */
record Written(List<Op> writes, long number) {}
record Gossip(Replica.Message<Written> update) {}

/** A value, and the number and the node of the transaction that wrote it. */
record Version(Object value, long number, String node) {
    static final Version NONE = new Version(null, 0, "");
    static final BinaryOperator<Version> WINNER = BinaryOperator.maxBy(
            Comparator.comparingLong(Version::number).thenComparing(Version::node));
}

final long NEWS_PERIOD_MILLIS = 500; // with two nodes, the other one may be this far behind

Replica<Written> replica;
final Map<Object, Version> registers = new HashMap<>();
long largestNumber;

TxnOk run(Txn request) {
    replica.refuseIfForgotten();
    Map<Object, Op> writes = new LinkedHashMap<>(); // the last one of each key
    List<Op> done = request.txn().stream().map(op -> switch (op.f()) {
        case "r" -> {
            Op own = writes.get(op.key()); // a transaction sees its own writes
            Version stored = registers.getOrDefault(op.key(), Version.NONE);
            yield new Op("r", op.key(), own != null ? own.value() : stored.value());
        }
        case "w" -> {
            writes.put(op.key(), op);
            yield op;
        }
        default -> throw new Maelstrom.RpcError(Maelstrom.Code.NOT_SUPPORTED, "neither r nor w: " + op.f());
    }).toList();
    if (!writes.isEmpty()) {
        // This calls apply: here now, on each peer later.
        replica.append(new Written(List.copyOf(writes.values()), largestNumber + 1));
    }
    return new TxnOk(done);
}

/** Takes what a transaction of any node wrote, this one included. */
void apply(Written written, String origin) {
    largestNumber = Math.max(largestNumber, written.number());
    written.writes().forEach(write -> registers.merge(
            write.key(), new Version(write.value(), written.number(), origin), Version.WINNER));
}

void main() {
    Maelstrom.serve(node -> {
        replica = new Replica<>(node, NEWS_PERIOD_MILLIS, Gossip::new, this::apply);
        node.hear(Gossip.class, (gossip, from) -> replica.hear(gossip.update(), from));
        node.on(Txn.class, this::run);
    });
}
