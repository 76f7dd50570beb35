///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Messages.java ../broken/RingMessages.java

// test: -w broadcast --node-count 5 --rate 10 --time-limit 10 --nemesis partition
//
// The fan-out is half the number of peers, so it needs three nodes.

void main() {
    Maelstrom.serve(RingMessages::new);
}
