///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Registers.java

// level: 6c
//
// The bug: each write of a transaction is sent at once. If it writes a key twice, the other node shows the first value
// for a moment.

void main() {
    Maelstrom.serve(node -> new Registers(node) {
        record Write(Object key, Object value, long time, String node, long number) {}

        final Map<Object, Write> newest = new HashMap<>();
        long clock;
        long written;

        {
            node.hear(Write.class, (write, _) -> learn(write));
            node.every(500, () -> newest.values().forEach(this::send));
        }

        @Override
        List<List<Object>> perform(List<List<Object>> txn) {
            clock++;
            return super.perform(txn);
        }

        @Override
        void write(Object key, Object value) {
            Write write = new Write(key, value, clock, node.id(), ++written);
            learn(write);
            send(write);
        }

        void send(Write write) {
            node.peers().forEach(peer -> node.send(peer, write));
        }

        void learn(Write write) {
            clock = Math.max(clock, write.time());
            Write winner = newest.merge(write.key(), write, BinaryOperator.maxBy(
                    Comparator.comparing(Write::time).thenComparing(Write::node).thenComparing(Write::number)));
            database.put(write.key(), winner.value());
        }
    });
}
