///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Messages.java RingMessages.java

// test: -w broadcast --node-count 5 --rate 10 --time-limit 5
// convicted of: lost
// twin: broadcast_around_a_ring
//
// The bug: a node gossips only the messages of its own clients, so they reach half of the ring. This needs no fault.

void main() {
    Maelstrom.serve(node -> new RingMessages(node) {
        final Set<Long> own = new TreeSet<>();

        @Override
        void accept(long message) {
            own.add(message);
            super.accept(message);
        }

        @Override
        void learn(Set<Long> values) {
            messages.addAll(values);
        }

        @Override
        void repeat() {
            gossip(own);
        }
    });
}
