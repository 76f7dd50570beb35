///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Sums.java

// level: 4
//
// A node keeps its own sum in memory, and asks its peers for theirs. One that is silent for 200 ms counts with what it
// said last.

void main() {
    Maelstrom.serve(node -> new Sums(node) {
        record Own() {}
        record OwnOk(long sum) {}

        final Map<String, Long> sums = new TreeMap<>();

        {
            node.on(Own.class, _ -> new OwnOk(sums.getOrDefault(node.id(), 0L)));
        }

        @Override
        void add(long delta) {
            sums.merge(node.id(), delta, Long::sum);
        }

        @Override
        long sum() {
            node.together(node.peers(), peer -> {
                try {
                    return sums.put(peer, node.rpc(peer, new Own(), OwnOk.class, 200).sum());
                } catch (Maelstrom.RpcError e) {
                    return null;
                }
            });
            return sums.values().stream().mapToLong(sum -> sum).sum();
        }
    });
}
