///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Messages.java

// level: 3c
//
// The bug: a peer that has not answered fifty times counts as dead for good, and gets nothing after the cut either.

void main() {
    Maelstrom.serve(node -> new Messages(node) {
        final Map<String, Integer> failures = new HashMap<>();

        @Override
        void accept(long message) {
            if (messages.add(message)) {
                node.peers().forEach(peer -> node.after(0, () -> repeat(peer, message)));
            }
        }

        void repeat(String peer, long message) {
            while (failures.getOrDefault(peer, 0) < 50) {
                try {
                    node.rpc(peer, new Broadcast(message), BroadcastOk.class, 1_000);
                    failures.remove(peer);
                    return;
                } catch (Maelstrom.RpcError e) {
                    failures.merge(peer, 1, Integer::sum);
                }
            }
        }
    });
}
