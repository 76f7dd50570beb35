///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES ../Messages.java

// The bug: a value that a partition has dropped is sent again, but only up to 20 s later.

void main() {
    Maelstrom.serve(node -> new Messages(node) {
        {
            node.every(20_000, () -> node.peers().forEach(peer -> node.send(peer, new News(messages))));
        }

        @Override
        void accept(long message) {
            super.accept(message);
            node.peers().forEach(peer -> node.send(peer, new News(Set.of(message))));
        }
    });
}
