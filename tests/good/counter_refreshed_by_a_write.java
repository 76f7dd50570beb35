///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Sums.java

// level: 4
//
// Before a read, the node writes something that nobody has written before. So seq-kv shows it the newest state.

void main() {
    Maelstrom.serve(node -> new Sums(node) {
        long reads;

        @Override
        void add(long delta) {
            node.seqKv().update("sum", 0L, sum -> sum + delta);
        }

        @Override
        long sum() {
            node.seqKv().write("latest read", node.id() + " " + ++reads);
            return node.seqKv().readOr("sum", 0L);
        }
    });
}
