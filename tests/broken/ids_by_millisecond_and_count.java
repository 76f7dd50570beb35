///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java

// level: 2
//
// The bug: an id has a time and a count, but not the node. Two nodes that have given out equally many ids may answer in
// the same millisecond.

record Generate() {}
record GenerateOk(String id) {}

long count;

void main() {
    Maelstrom.serve(node -> node.on(Generate.class, _ -> new GenerateOk(node.now() + "-" + count++)));
}
