///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Registers.java
//SOURCES Retry.java

// level: 6b
//
// The bug: writes lost in a cut are sent again, and the last to arrive wins. So an old write replaces a newer one.

void main() {
    Maelstrom.serve(node -> new Registers(node) {
        record Writes(List<List<Object>> steps) {}
        record WritesOk() {}

        {
            node.on(Writes.class, writes -> {
                database.putAll(writes(writes.steps()));
                return new WritesOk();
            });
        }

        @Override
        List<List<Object>> perform(List<List<Object>> txn) {
            List<List<Object>> done = super.perform(txn);
            Writes writes = new Writes(txn);
            node.peers().forEach(peer -> node.after(0, () -> Retry.forever(() ->
                    node.rpc(peer, writes, WritesOk.class, 1_000))));
            return done;
        }
    });
}
