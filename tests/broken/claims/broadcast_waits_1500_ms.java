///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES ../Messages.java

// The bug: each value waits for 1.5 s. That is too long for the median latency of level 3e, but not for the largest.

void main() {
    Maelstrom.serve(node -> new Messages(node) {
        @Override
        void accept(long message) {
            super.accept(message);
            node.after(1_500, () -> node.peers().forEach(peer -> node.send(peer, new News(Set.of(message)))));
        }
    });
}
