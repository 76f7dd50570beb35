///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Messages.java RingMessages.java

// test: -w broadcast --node-count 5 --rate 10 --time-limit 10 --nemesis partition
// convicted of: lost
// twin: broadcast_around_a_ring
//
// The bug: gossip that a partition drops is never sent again.

void main() {
    Maelstrom.serve(node -> new RingMessages(node) {
        @Override
        void repeat() {
        }
    });
}
