///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Sums.java

// test: -w g-counter --node-count 3 --rate 50 --time-limit 5 --latency 20
// convicted of: errors
// level: 4
//
// The bug: a node empties its buffer when the store has answered. That drops what clients have added meanwhile.

void main() {
    Maelstrom.serve(node -> new Sums(node) {
        long buffer;

        {
            node.every(1_000, this::flush);
        }

        void flush() {
            if (buffer > 0) {
                node.linKv().update("total", 0L, total -> total + buffer);
                buffer = 0;
            }
        }

        @Override
        void add(long delta) {
            buffer += delta;
        }

        @Override
        long sum() {
            return node.linKv().readOr("total", 0L);
        }
    });
}
