///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Sums.java

// level: 4
//
// The bug: if other nodes change the sum first three times in a row, the addition is dropped, and acknowledged all the
// same.

void main() {
    Maelstrom.serve(node -> new Sums(node) {
        @Override
        void add(long delta) {
            for (int i = 0; i < 3; i++) {
                long sum = sum();
                try {
                    node.linKv().casOrCreate("sum", sum, sum + delta);
                    return;
                } catch (Maelstrom.RpcError e) {
                    node.log("another node was faster");
                }
            }
        }

        @Override
        long sum() {
            return node.linKv().readOr("sum", 0L);
        }
    });
}
