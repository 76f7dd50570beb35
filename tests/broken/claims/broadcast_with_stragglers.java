///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES ../Messages.java

// The bug: one value in a hundred waits for 2.5 s, which leaves the median latency as it is.

void main() {
    Maelstrom.serve(node -> new Messages(node) {
        @Override
        void accept(long message) {
            super.accept(message);
            node.after(message % 100 == 0 ? 2_500 : 0,
                    () -> node.peers().forEach(peer -> node.send(peer, new News(Set.of(message)))));
        }
    });
}
