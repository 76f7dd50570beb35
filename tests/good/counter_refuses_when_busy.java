///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Sums.java
//SOURCES ../broken/StoredSums.java

// level: 4
//
// Correct, but gives up under contention: an addition that loses a race against another on its node gets error 11, and
// the client knows that it does not count.

void main() {
    Maelstrom.serve(node -> new StoredSums(node) {
        @Override
        void add(long delta) {
            long share = share(node.id());
            try {
                node.linKv().casOrCreate(node.id(), share, share + delta);
            } catch (Maelstrom.RpcError e) {
                throw e.definite() ? new Maelstrom.RpcError(Maelstrom.Code.TEMPORARILY_UNAVAILABLE, "busy") : e;
            }
        }
    });
}
