///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Messages.java
//SOURCES ../broken/NumberedMessages.java

// level: 3b
//
// Peers recognize duplicates by a sequence number, which never repeats.

void main() {
    Maelstrom.serve(node -> new NumberedMessages(node));
}
