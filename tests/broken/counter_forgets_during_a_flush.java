///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.2.4
//SOURCES ../../lib/Maelstrom.java

// test: -w g-counter --node-count 3 --rate 50 --time-limit 5 --latency 20
// convicted of: errors
// level: 4
//
// The bug: a node empties its buffer when the store has answered. That drops what clients have added meanwhile.

record Add(long delta) {}
record AddOk() {}
record Read() {}
record ReadOk(long value) {}

long buffer;

void main() {
    Maelstrom.serve(node -> {
        node.on(Add.class, request -> {
            buffer += request.delta();
            return new AddOk();
        });
        node.on(Read.class, _ -> new ReadOk(node.linKv().readOr("total", 0L)));
        node.every(1_000, () -> {
            if (buffer > 0) {
                node.linKv().update("total", 0L, total -> total + buffer);
                buffer = 0;
            }
        });
    });
}
