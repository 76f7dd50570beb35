///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Messages.java
//SOURCES ../broken/Retry.java
//SOURCES ../broken/QueuedMessages.java

// level: 3c
//
// The backlog for a peer grows as long as a partition lasts.

void main() {
    Maelstrom.serve(node -> new QueuedMessages(node));
}
