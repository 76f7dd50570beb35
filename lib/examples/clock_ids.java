///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Unique ids (level 2) with a bug: the time is the id
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java

// maelstrom test --bin lib/examples/clock_ids.java
// test: -w unique-ids --node-count 3 --time-limit 30 --rate 1000 --availability total --nemesis partition
// level: 2
//
// What it does. An id is the time of its request, in milliseconds.
//
// Buggy: two requests get the same id if their nodes' clocks show the same millisecond.

record Generate() {}
record GenerateOk(long id) {}

void main() {
    Maelstrom.serve(node -> {
        node.on(Generate.class, _ -> new GenerateOk(System.currentTimeMillis()));
    });
}
