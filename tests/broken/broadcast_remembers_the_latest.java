///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Messages.java

// level: 3b
//
// The bug: a node sends what it has learned 5 ms later, but remembers only the latest value. An earlier one of the same
// 5 ms is never sent.

void main() {
    Maelstrom.serve(node -> new Messages(node) {
        long latest;

        @Override
        void accept(long message) {
            super.accept(message);
            latest = message;
            node.after(5, () -> node.peers().forEach(peer -> node.send(peer, new News(Set.of(latest)))));
        }
    });
}
