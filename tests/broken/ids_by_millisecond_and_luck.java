///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java

// level: 2
//
// The bug: ids of the same millisecond differ only by a random number below 100,000. Many nodes must answer at once
// before two are equal.

record Generate() {}
record GenerateOk(String id) {}

void main() {
    Maelstrom.serve(node -> node.on(Generate.class, _ ->
            new GenerateOk(node.now() + "-" + node.random().nextInt(100_000))));
}
