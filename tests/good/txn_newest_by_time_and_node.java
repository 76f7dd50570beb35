///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Registers.java

// level: 6c
//
// Of two transactions that write a key, the later one wins, by the clock, and then by the node's name. All writes of a
// transaction have one time, above all that its node has seen. A node sends its whole database twice a second.

void main() {
    Maelstrom.serve(node -> new Registers(node) {
        record Write(Object key, Object value, long time, String node) {}
        record Writes(Collection<Write> writes) {}

        final Map<Object, Write> newest = new HashMap<>();
        long last;

        {
            node.hear(Writes.class, (writes, _) -> writes.writes().forEach(this::learn));
            node.every(500, () -> node.peers().forEach(peer -> node.send(peer, new Writes(newest.values()))));
        }

        @Override
        List<List<Object>> perform(List<List<Object>> txn) {
            List<List<Object>> done = super.perform(txn);
            long time = Math.max(last + 1, node.now());
            writes(txn).forEach((key, value) -> learn(new Write(key, value, time, node.id())));
            return done;
        }

        void learn(Write write) {
            last = Math.max(last, write.time());
            Write old = newest.get(write.key());
            if (old == null || Comparator.comparing(Write::time).thenComparing(Write::node).compare(old, write) < 0) {
                newest.put(write.key(), write);
                database.put(write.key(), write.value());
            }
        }
    });
}
