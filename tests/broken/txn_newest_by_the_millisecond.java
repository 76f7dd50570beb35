///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Registers.java

// level: 6b
//
// The bug: of two writes the later one wins, by the millisecond. If both have the same, each node keeps its own.

void main() {
    Maelstrom.serve(node -> new Registers(node) {
        record Write(Object key, Object value, long time) {}
        record Writes(Collection<Write> writes) {}

        final Map<Object, Write> newest = new HashMap<>();

        {
            node.hear(Writes.class, (writes, _) -> writes.writes().forEach(this::learn));
            node.every(300, () -> node.peers().forEach(peer -> node.send(peer, new Writes(newest.values()))));
        }

        @Override
        void write(Object key, Object value) {
            learn(new Write(key, value, node.now()));
        }

        void learn(Write write) {
            Write old = newest.get(write.key());
            if (old == null || old.time() < write.time()) {
                newest.put(write.key(), write);
                database.put(write.key(), write.value());
            }
        }
    });
}
