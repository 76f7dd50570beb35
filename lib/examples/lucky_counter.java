///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Challenge 4 with a bug: a counter that passes only some runs
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java

// maelstrom test --bin lib/examples/lucky_counter.java
// test: -w g-counter --node-count 3 --rate 100 --time-limit 20 --nemesis partition
//
// What it is: one number in seq-kv. To add, a node reads the number and stores the sum by compare-and-set; if another
// node was quicker, it tries again. To read, it just reads the number.
//
// What is right: no add is lost, and none is done twice unless the network duplicates a compare-and-set.
//
// Buggy: a read may be stale. seq-kv is sequentially consistent: it puts all operations into one order, but may answer
// a node from an old state, as long as that is not older than what this node has seen before. Say n0 adds for the last
// time at 19.8 s, and n1 makes the number 500 at 19.9 s. At 30 s a client asks n0: seq-kv may say 499, and nothing ever
// makes it say 500. Waiting does not help. The test fails if a final read is too small, mostly by 1 to 3: on Maelstrom
// in two runs of five, in the simulator in three of four.
//
// The cure, in counter.java: first write a value that its key has never had, then read. Maelstrom's store applies such
// a write to its newest state, and from then on the node sees nothing older.
//
// What it costs: 4 messages for an add, 2 for a read, which is 3.1 for each operation (in the simulator).

record Add(long delta) {}
record AddOk() {}
record Read() {}
record ReadOk(long value) {}

void main() {
    Maelstrom.serve(node -> {
        node.on(Add.class, request -> {
            node.seqKv().update("total", 0L, total -> total + request.delta());
            return new AddOk();
        });
        node.on(Read.class, _ -> new ReadOk(node.seqKv().readOr("total", 0L)));
    });
}
