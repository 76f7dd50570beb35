///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Sums.java

// level: 4
//
// The bug: before a read, the node compares and sets the value to itself. That changes nothing, so seq-kv may judge it
// on an old state, too.

void main() {
    Maelstrom.serve(node -> new Sums(node) {
        @Override
        void add(long delta) {
            node.seqKv().update("sum", 0L, sum -> sum + delta);
        }

        @Override
        long sum() {
            while (true) {
                long sum = node.seqKv().readOr("sum", 0L);
                try {
                    node.seqKv().casOrCreate("sum", sum, sum);
                    return sum;
                } catch (Maelstrom.RpcError e) {
                    node.log("not the newest: " + sum);
                }
            }
        }
    });
}
