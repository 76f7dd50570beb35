///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Unique ids (level 2) with a bug: one node counts for all
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java

// maelstrom test --bin lib/examples/central_ids.java
// test: -w unique-ids --node-count 3 --time-limit 30 --rate 1000 --availability total --nemesis partition
// level: 2
//
// What it does. The first node has the only counter. The other nodes forward each request to it.
//
// Buggy: a node that cannot reach the first one gives out no ids, but the level demands total availability.

record Generate() {}
record GenerateOk(long id) {}

long count;

void main() {
    Maelstrom.serve(node -> node.on(Generate.class, request -> {
        String first = node.nodes().getFirst();
        if (node.id().equals(first)) {
            return new GenerateOk(++count);
        }
        return node.forward(first, request, GenerateOk.class);
    }));
}
