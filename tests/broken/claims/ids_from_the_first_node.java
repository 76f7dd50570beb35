///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java

// The bug: one node counts for all, so the others have no ids while they cannot reach it.

record Generate() {}
record GenerateOk(Object id) {}

long count;

void main() {
    Maelstrom.serve(node -> node.on(Generate.class, request -> node.id().equals("n0") ? new GenerateOk(++count)
            : node.forward("n0", request, GenerateOk.class)));
}
