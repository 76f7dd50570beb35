///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Messages.java
//SOURCES Retry.java
//SOURCES SavedMessages.java

// level: 8
//
// The bug: a node saves what clients tell it. What other nodes tell it is confirmed, and only in memory.

void main() {
    Maelstrom.serve(node -> new SavedMessages(node) {
        record Forward(long message) {}
        record ForwardOk() {}

        {
            node.on(Forward.class, forward -> {
                messages.add(forward.message());
                return new ForwardOk();
            });
        }

        @Override
        void accept(long message) {
            messages.add(message);
            save(message);
            node.peers().forEach(peer -> node.after(0, () -> Retry.forever(() ->
                    node.rpc(peer, new Forward(message), ForwardOk.class, 500))));
        }
    });
}
