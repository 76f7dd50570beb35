///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Unique ids (level 2) with a bug: each node counts
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java

// maelstrom test --bin lib/examples/counter_ids.java
// test: -w unique-ids --node-count 3 --time-limit 30 --rate 1000 --availability total --nemesis partition
// level: 2
//
// What it does. An id is the number of requests that this node has received.
//
// Buggy: each node has its own counter, so all nodes give out the same ids.

record Generate() {}
record GenerateOk(long id) {}

long count;

void main() {
    Maelstrom.serve(node -> {
        node.on(Generate.class, _ -> new GenerateOk(++count));
    });
}
