///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Sums.java

// level: 4
//
// The bug: before a read, the node writes how many reads it has had, to see the newest state. If another node has just
// written the same number, nothing changes, and the read may be stale.

void main() {
    Maelstrom.serve(node -> new Sums(node) {
        long reads;

        @Override
        void add(long delta) {
            node.seqKv().update("sum", 0L, sum -> sum + delta);
        }

        @Override
        long sum() {
            node.seqKv().write("reads", ++reads);
            return node.seqKv().readOr("sum", 0L);
        }
    });
}
