///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES VersionedRegisters.java
//SOURCES Registers.java

// level: 6b
//
// The bug: a node locks its database while it sends it to the other node. If no answer comes, it ends with an error and
// never unlocks.

void main() {
    Maelstrom.serve(node -> new VersionedRegisters(node) {
        record Copy(Collection<Write> writes) {}
        record CopyOk() {}

        final Map<Object, Write> unsent = new LinkedHashMap<>();
        boolean isLocked;

        {
            node.on(Copy.class, copy -> {
                copy.writes().forEach(this::learn);
                return new CopyOk();
            });
            node.every(200, () -> {
                if (!isLocked && !unsent.isEmpty()) {
                    isLocked = true;
                    node.peers().forEach(peer -> node.rpc(peer, new Copy(unsent.values()), CopyOk.class));
                    unsent.clear();
                    isLocked = false;
                }
            });
        }

        @Override
        List<List<Object>> perform(List<List<Object>> txn) {
            node.waitUntil(() -> !isLocked, Long.MAX_VALUE);
            return super.perform(txn);
        }

        @Override
        void spread(List<Write> writes) {
            writes.forEach(write -> unsent.put(write.key(), write));
        }
    });
}
