///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES LedStore.java

// level: 7b
//
// The bug: a change is confirmed when all nodes have it, but one node shows it while another still shows the old
// value.

void main() {
    Maelstrom.serve(node -> new LedStore(node) {
        record Copy(Object key, Object value) {}
        record CopyOk() {}

        {
            node.on(Copy.class, copy -> {
                values.put(copy.key(), copy.value());
                return new CopyOk();
            });
            node.on(Read.class, this::read);
        }

        @Override
        void set(Object key, Object value) {
            super.set(key, value);
            node.together(node.peers(), peer -> node.rpc(peer, new Copy(key, value), CopyOk.class));
        }
    });
}
