///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Sums.java

// level: 4
//
// The bug: a node keeps additions for a peer only if its last ping went unanswered. Those between the start of a cut
// and the next ping are lost.

void main() {
    Maelstrom.serve(node -> new Sums(node) {
        record Ping() {}
        record PingOk() {}
        record Also(long delta) {}

        final Set<String> reachable = new HashSet<>();
        final Map<String, Long> unsent = new HashMap<>();
        long sum;

        {
            node.on(Ping.class, _ -> new PingOk());
            node.hear(Also.class, (also, _) -> sum += also.delta());
            node.peers().forEach(peer -> node.every(200, () -> ping(peer)));
        }

        void ping(String peer) {
            try {
                node.rpc(peer, new Ping(), PingOk.class, 100);
                reachable.add(peer);
                flush(peer);
            } catch (Maelstrom.RpcError e) {
                reachable.remove(peer);
            }
        }

        void flush(String peer) {
            if (reachable.contains(peer) && unsent.containsKey(peer)) {
                node.send(peer, new Also(unsent.remove(peer)));
            }
        }

        @Override
        void add(long delta) {
            sum += delta;
            for (String peer : node.peers()) {
                unsent.merge(peer, delta, Long::sum);
                flush(peer);
            }
        }

        @Override
        long sum() {
            return sum;
        }
    });
}
