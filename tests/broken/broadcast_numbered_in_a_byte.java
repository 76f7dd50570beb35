///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Messages.java
//SOURCES NumberedMessages.java

// level: 3b
// twin: broadcast_numbered_in_a_long
// needs: 258 operations
//
// The bug: a sequence number has eight bits. Peers ignore a node's 257th value as a duplicate of its first.

void main() {
    Maelstrom.serve(node -> new NumberedMessages(node) {
        @Override
        long nextNumber() {
            return (byte) super.nextNumber();
        }
    });
}
