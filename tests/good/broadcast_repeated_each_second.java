///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Messages.java
//SOURCES ../broken/Retry.java

// level: 3c
//
// Each value goes to each peer, and again after a second without an answer.

void main() {
    Maelstrom.serve(node -> new Messages(node) {
        @Override
        void accept(long message) {
            if (messages.add(message)) {
                node.peers().forEach(peer -> node.after(0, () -> Retry.forever(() ->
                        node.rpc(peer, new Broadcast(message), BroadcastOk.class, 1_000))));
            }
        }
    });
}
