///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Sums.java

// level: 4
//
// The bug: a node also stores the sum that a peer has told it. If that is old by then, it replaces a newer one, and the
// peer goes on from there.

void main() {
    Maelstrom.serve(node -> new Sums(node) {
        record Told(long sum) {}

        {
            node.hear(Told.class, (told, from) -> {
                if (told.sum() > node.linKv().readOr(from, 0L)) {
                    node.linKv().write(from, told.sum());
                }
            });
        }

        @Override
        void add(long delta) {
            long sum = node.linKv().readOr(node.id(), 0L) + delta;
            node.peers().forEach(peer -> node.send(peer, new Told(sum)));
            node.linKv().write(node.id(), sum);
        }

        @Override
        long sum() {
            return node.nodes().stream().mapToLong(each -> node.linKv().readOr(each, 0L)).sum();
        }
    });
}
