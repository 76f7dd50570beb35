///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Messages.java

// level: 3b
//
// The bug: only one value is sent at a time. One that comes while a node waits for its peers' answers is kept, but not
// sent.

void main() {
    Maelstrom.serve(node -> new Messages(node) {
        boolean isBusy;

        @Override
        void accept(long message) {
            if (messages.add(message) && !isBusy) {
                isBusy = true;
                node.after(0, () -> {
                    node.peers().forEach(peer -> node.rpc(peer, new Broadcast(message), BroadcastOk.class));
                    isBusy = false;
                });
            }
        }
    });
}
