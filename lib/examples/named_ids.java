///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Unique ids (level 2): the node's name and a count
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java

// maelstrom test --bin lib/examples/named_ids.java
// test: -w unique-ids --node-count 3 --time-limit 30 --rate 1000 --availability total --nemesis partition
// level: 2
//
// What it does. An id is the node's name and a count, such as n0-1. No two nodes have the same name.
//
// What is left out. With --nemesis kill, a restarted node counts from 1 again. The next step is unique_ids.java.

record Generate() {}
record GenerateOk(String id) {}

long count;

void main() {
    Maelstrom.serve(node -> {
        node.on(Generate.class, _ -> new GenerateOk(node.id() + "-" + ++count));
    });
}
