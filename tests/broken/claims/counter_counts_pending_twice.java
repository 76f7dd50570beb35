///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES ../Sums.java

// The bug: a read adds the additions that are under way, although the store may have them already. The final sum is
// right.

void main() {
    Maelstrom.serve(node -> new Sums(node) {
        long pending;

        @Override
        void add(long delta) {
            pending += delta;
            node.linKv().update("sum", 0L, old -> old + delta);
            node.sleep(20);
            pending -= delta;
        }

        @Override
        long sum() {
            return node.linKv().readOr("sum", 0L) + pending;
        }
    });
}
