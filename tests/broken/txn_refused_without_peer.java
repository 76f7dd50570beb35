///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Registers.java
//SOURCES VersionedRegisters.java
//SOURCES ConfirmedRegisters.java

// level: 6b
//
// The bug: a node refuses transactions while it does not hear from its peer. That is safe, but not totally available.

void main() {
    Maelstrom.serve(node -> new ConfirmedRegisters(node) {
        record Heartbeat() {}

        long lastHeard = node.now();

        {
            node.hear(Heartbeat.class, (_, _) -> lastHeard = node.now());
            node.every(500, () -> node.peers().forEach(peer -> node.send(peer, new Heartbeat())));
        }

        @Override
        List<List<Object>> perform(List<List<Object>> txn) {
            if (!node.peers().isEmpty() && node.now() - lastHeard > 3_000) {
                throw new Maelstrom.RpcError(Maelstrom.Code.TEMPORARILY_UNAVAILABLE, "the peer is silent");
            }
            return super.perform(txn);
        }
    });
}
