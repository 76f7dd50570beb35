///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Messages.java

// level: 3b
//
// The bug: a node keeps its values in a cache for 110 of them. An official run has about 100 values, and more in one
// run of ten.

void main() {
    Maelstrom.serve(node -> new Messages(node) {
        @Override
        void accept(long message) {
            super.accept(message);
            node.peers().forEach(peer -> node.send(peer, new News(Set.of(message))));
        }

        @Override
        ReadOk read() {
            return new ReadOk(messages.reversed().stream().limit(110).collect(Collectors.toSet()));
        }
    });
}
