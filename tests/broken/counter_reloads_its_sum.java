///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Sums.java

// level: 4
//
// The bug: a node now and then takes its own sum back from the store. An addition that is just being stored is lost.

void main() {
    Maelstrom.serve(node -> new Sums(node) {
        long own;

        {
            node.every(500, () -> own = node.linKv().readOr(node.id(), 0L));
        }

        @Override
        void add(long delta) {
            own += delta;
            node.linKv().write(node.id(), own);
        }

        @Override
        long sum() {
            return own + node.peers().stream().mapToLong(peer -> node.linKv().readOr(peer, 0L)).sum();
        }
    });
}
