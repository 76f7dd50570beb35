///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java

// level: 2
//
// An id has a time in milliseconds, 10 bits for the node, and 12 bits for a count. When these are used up, the node
// waits for the next millisecond.

record Generate() {}
record GenerateOk(long id) {}

long latest;
long count;

void main() {
    Maelstrom.serve(node -> node.on(Generate.class, _ -> {
        while (node.now() <= latest && count == 4_096) {
            node.sleep(1);
        }
        if (node.now() > latest) {
            latest = node.now();
            count = 0;
        }
        return new GenerateOk(latest << 22 | (long) node.nodes().indexOf(node.id()) << 12 | count++);
    }));
}
