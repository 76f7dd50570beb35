///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java

// level: 2
//
// The random numbers are short. But a node draws again until it has a new one, and its name keeps its ids apart from
// those of other nodes.

record Generate() {}
record GenerateOk(String id) {}

void main() {
    Maelstrom.serve(node -> {
        var used = new HashSet<Integer>();
        node.on(Generate.class, _ -> {
            int number = node.random().nextInt();
            while (!used.add(number)) {
                number = node.random().nextInt();
            }
            return new GenerateOk(node.id() + "-" + Integer.toUnsignedString(number));
        });
    });
}
