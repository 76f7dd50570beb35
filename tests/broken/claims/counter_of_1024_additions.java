///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES ../Sums.java

// The bug: the counter ignores all additions after its 1,024th.

void main() {
    Maelstrom.serve(node -> new Sums(node) {
        record Total(long additions, long sum) {}

        @Override
        void add(long delta) {
            node.linKv().update("total", new Total(0, 0),
                    old -> old.additions() < 1_024 ? new Total(old.additions() + 1, old.sum() + delta) : old);
        }

        @Override
        long sum() {
            return node.linKv().readOr("total", new Total(0, 0)).sum();
        }
    });
}
