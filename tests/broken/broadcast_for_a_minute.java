///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Messages.java
//SOURCES Retry.java

// level: 3c
//
// The bug: a value is repeated for a minute only. No cut of an official run lasts as long.

void main() {
    Maelstrom.serve(node -> new Messages(node) {
        @Override
        void accept(long message) {
            if (messages.add(message)) {
                long end = node.now() + 60_000;
                node.peers().forEach(peer -> node.after(0, () -> Retry.during(() -> node.now() < end, () ->
                        node.rpc(peer, new Broadcast(message), BroadcastOk.class, 1_000))));
            }
        }
    });
}
