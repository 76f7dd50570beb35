///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Challenge 4 with a bug: a counter that loses updates
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java

// maelstrom test --bin lib/examples/overwriting_counter.java
// test: -w g-counter --node-count 3 --rate 100 --time-limit 20 --nemesis partition
// level: 4
//
// What it does. The counter is one number in seq-kv. To add, a node reads the number, and writes the new total.
//
// Buggy: two nodes can read the same total, and then the second write erases the first. This is a lost update.
// lucky_counter.java prevents it with compare-and-set.

record Add(long delta) {}
record AddOk() {}
record Read() {}
record ReadOk(long value) {}

void main() {
    Maelstrom.serve(node -> {
        node.on(Add.class, request -> {
            long total = node.seqKv().readOr("total", 0L);
            node.seqKv().write("total", total + request.delta());
            return new AddOk();
        });
        node.on(Read.class, _ -> new ReadOk(node.seqKv().readOr("total", 0L)));
    });
}
