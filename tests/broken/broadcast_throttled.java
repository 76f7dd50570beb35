///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Messages.java

// level: 3b
//
// The bug: a node sends its values at most every 200 ms, but only when a client brings a new one. If the last value
// comes sooner, it is never sent.

void main() {
    Maelstrom.serve(node -> new Messages(node) {
        long nextMillis = node.now();

        @Override
        void accept(long message) {
            messages.add(message);
            if (node.now() >= nextMillis) {
                nextMillis = node.now() + 200;
                node.peers().forEach(peer -> node.send(peer, new News(messages)));
            }
        }
    });
}
