///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Messages.java
//SOURCES ../broken/FlushedMessages.java

// level: 3b
//
// A handler iterates over a copy of the outbox, because other requests change the outbox while it waits for peers.

void main() {
    Maelstrom.serve(node -> new FlushedMessages(node));
}
