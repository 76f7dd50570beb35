///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Messages.java

// level: 3c
//
// A client gets its answer once a majority has the value. In a cut, it may get an error, and the value arrives all the
// same.

void main() {
    Maelstrom.serve(node -> new Messages(node) {
        record Copy(long message) {}
        record CopyOk() {}

        {
            node.on(Copy.class, copy -> {
                messages.add(copy.message());
                return new CopyOk();
            });
        }

        @Override
        void accept(long message) {
            super.accept(message);
            Set<String> owners = new HashSet<>(Set.of(node.id()));
            node.peers().forEach(peer -> node.after(0, () -> {
                while (!owners.contains(peer)) {
                    try {
                        node.rpc(peer, new Copy(message), CopyOk.class);
                        owners.add(peer);
                    } catch (Maelstrom.RpcError e) {
                        node.log(e.getMessage());
                    }
                }
            }));
            if (!node.waitUntil(() -> owners.size() > node.nodes().size() / 2, 3_000)) {
                throw new Maelstrom.RpcError(Maelstrom.Code.TIMEOUT, "only a minority has it by now");
            }
        }
    });
}
