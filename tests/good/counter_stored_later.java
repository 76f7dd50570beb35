///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Sums.java

// level: 4
//
// An addition is acknowledged at once. The node stores its sum each second, and then reads those of its peers. The
// quiet time before the last reads is long enough for both.

void main() {
    Maelstrom.serve(node -> new Sums(node) {
        long own;
        long others;

        {
            node.every(1_000, () -> {
                node.linKv().write(node.id(), own);
                others = node.peers().stream().mapToLong(peer -> node.linKv().readOr(peer, 0L)).sum();
            });
        }

        @Override
        void add(long delta) {
            own += delta;
        }

        @Override
        long sum() {
            return own + others;
        }
    });
}
