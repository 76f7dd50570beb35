///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Messages.java ../broken/RingMessages.java

// test: -w broadcast --node-count 5 --rate 10 --time-limit 5
//
// Even steps around a ring reach all nodes only if their number is odd.

void main() {
    Maelstrom.serve(node -> new RingMessages(node) {
        @Override
        IntStream steps() {
            return IntStream.of(2, 4);
        }
    });
}
