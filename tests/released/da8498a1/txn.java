///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Challenge 6, Transactions: always available, even during a partition
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.2.4
//SOURCES lib/Maelstrom.java

import com.fasterxml.jackson.annotation.JsonFormat; // the new Jackson has kept the old name of its annotations

// Challenges 6a to 6c, Transactions. A transaction reads and writes registers (shared variables). Nodes must answer at
// once, even during a partition.
//
//     maelstrom test -w txn-rw-register --bin txn.java --node-count 2 --concurrency 2n --time-limit 20 --rate 1000 \
//         --consistency-models read-committed --availability total --nemesis partition
//
// What it does. Each node runs transactions on its own copy of all registers, and sends that copy to its peers every
// 500 ms (gossip). The last write to a register wins, by a Lamport clock: each transaction gets a number above all that
// its node has seen. If two are equal, the names of their nodes decide.
//
// Why it is right. Read committed means: no transaction sees what an unfinished or failed one has written. Here, each
// runs without a break, and copies are sent before or after it. All nodes choose the same winners, so in the end all
// copies are equal.
//
// What it costs. Under 0.01 messages between nodes for each transaction, but each message has all registers.
//
// What is left out. If two nodes change a register at the same time, one change is lost. A killed node loses what no
// other has. Its clock begins again, so its next writes may lose to older ones.

record Txn(List<Op> txn) {}
record TxnOk(List<Op> txn) {}
/** In JSON, {@code ["r", key, null]} or {@code ["w", key, value]}. */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
record Op(Kind kind, Object key, Object value) {}
enum Kind { r, w }

/** A register, with the number and the node of the transaction that wrote it. */
record Written(Object key, Object value, long number, String node) {}
record Copy(Collection<Written> registers) {}

final Map<Object, Written> registers = new HashMap<>(); // by key
final Comparator<Written> order = Comparator.comparingLong(Written::number).thenComparing(Written::node);
// final Comparator<Written> order = Comparator.comparingLong(Written::number); // wrong: try it instead
long clock; // the largest number that this node has seen

void main() {
    Maelstrom.serve(node -> {
        String me = node.id() + "-" + node.random().nextLong(); // new after each start, because the clock begins again
        node.on(Txn.class, request -> {
            clock++;
            List<Op> done = new ArrayList<>();
            for (Op op : request.txn()) {
                if (op.kind() == Kind.w) {
                    registers.put(op.key(), new Written(op.key(), op.value(), clock, me));
                }
                Written now = registers.get(op.key());
                done.add(new Op(op.kind(), op.key(), now == null ? null : now.value()));
            }
            return new TxnOk(done);
        });
        node.hear(Copy.class, (copy, _) -> copy.registers().forEach(theirs -> {
            clock = Math.max(clock, theirs.number());
            registers.merge(theirs.key(), theirs, BinaryOperator.maxBy(order));
        }));
        node.every(500, () -> node.peers().forEach(peer -> node.send(peer, new Copy(registers.values()))));
    });
}
