///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java

// The bug: the ids are unique, but they are objects, which upstream Maelstrom cannot sort.

record Generate() {}
record GenerateOk(Object id) {}

long count;

void main() {
    Maelstrom.serve(node -> node.on(Generate.class, _ -> new GenerateOk(Map.of(node.id(), ++count))));
}
