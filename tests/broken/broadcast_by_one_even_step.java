///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Messages.java RingMessages.java

// test: -w broadcast --node-count 5 --rate 10 --time-limit 5
// convicted of: lost
// twin: broadcast_by_even_steps
//
// The bug: a node neither forwards gossip nor repeats it, so a message takes only one step. Its heartbeats reach all
// peers, but carry nothing.

void main() {
    Maelstrom.serve(node -> new RingMessages(node) {
        @Override
        IntStream steps() {
            return IntStream.of(2, 4);
        }

        @Override
        void learn(Set<Long> values) {
            messages.addAll(values);
        }

        @Override
        void repeat() {
            node.peers().forEach(peer -> node.send(peer, new News(Set.of())));
        }
    });
}
