///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES ../Messages.java

// The bug: each value goes to each peer three times. With 25 nodes, that is 36 messages per operation.

void main() {
    Maelstrom.serve(node -> new Messages(node) {
        @Override
        void accept(long message) {
            super.accept(message);
            for (int copy = 0; copy < 3; copy++) {
                node.peers().forEach(peer -> node.send(peer, new News(Set.of(message))));
            }
        }
    });
}
