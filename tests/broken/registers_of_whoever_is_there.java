///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES LedStore.java

// level: 7c
//
// The bug: a node that does not reach the leader takes the next one, also if others still reach the first.

void main() {
    Maelstrom.serve(node -> new LedStore(node) {
        record Ping() {}
        record PingOk() {}
        record Copy(Map<String, Object> values) {}

        final Set<String> silent = new HashSet<>();

        {
            node.on(Ping.class, _ -> new PingOk());
            node.hear(Copy.class, (copy, _) -> copy.values().forEach((key, value) ->
                    values.put(Integer.valueOf(key), value)));
            node.every(200, () -> node.peers().forEach(peer -> node.after(0, () -> ping(peer))));
        }

        void ping(String peer) {
            try {
                node.rpc(peer, new Ping(), PingOk.class, 150);
                silent.remove(peer);
            } catch (Maelstrom.RpcError e) {
                silent.add(peer);
            }
        }

        @Override
        String leader() {
            return node.nodes().stream().filter(each -> !silent.contains(each)).findFirst().orElseThrow();
        }

        @Override
        void set(Object key, Object value) {
            super.set(key, value);
            node.peers().forEach(peer -> node.send(peer, new Copy(Map.of(key.toString(), value))));
        }
    });
}
