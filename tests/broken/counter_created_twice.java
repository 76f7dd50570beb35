///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Sums.java

// level: 4
//
// The bug: a node that finds no sum in the store writes the first one, without a look at whether another node has just
// done so.

void main() {
    Maelstrom.serve(node -> new Sums(node) {
        @Override
        void add(long delta) {
            if (node.linKv().readOr("sum", -1L) < 0) {
                node.linKv().write("sum", delta);
            } else {
                node.linKv().update("sum", 0L, sum -> sum + delta);
            }
        }

        @Override
        long sum() {
            return node.linKv().readOr("sum", 0L);
        }
    });
}
