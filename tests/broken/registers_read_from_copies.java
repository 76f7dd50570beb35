///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES LedStore.java

// level: 7b
//
// The bug: the leader sends each change to all nodes, and these answer reads from their copies, which may be old.

void main() {
    Maelstrom.serve(node -> new LedStore(node) {
        record Copy(Object key, Object value) {}

        {
            node.hear(Copy.class, (copy, _) -> values.put(copy.key(), copy.value()));
            node.on(Read.class, this::read);
        }

        @Override
        void set(Object key, Object value) {
            super.set(key, value);
            node.peers().forEach(peer -> node.send(peer, new Copy(key, value)));
        }
    });
}
