///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Sums.java

// level: 4
//
// A store that is silent for half a second counts as one that has not heard. This may add twice on a slow network, but
// no cut comes between a node and its store.

void main() {
    Maelstrom.serve(node -> new Sums(node) {
        record Cas(String key, long from, long to, boolean createIfNotExists) {}
        record CasOk() {}

        @Override
        void add(long delta) {
            while (true) {
                long sum = sum();
                try {
                    node.rpc("lin-kv", new Cas("sum", sum, sum + delta, true), CasOk.class, 500);
                    return;
                } catch (Maelstrom.RpcError e) {
                    node.log(e.getMessage());
                }
            }
        }

        @Override
        long sum() {
            return node.linKv().readOr("sum", 0L);
        }
    });
}
