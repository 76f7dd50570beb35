///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/LedLists.java

// level: 9
//
// A node forwards a transaction to the leader in one message, however long it is.

void main() {
    Maelstrom.serve(node -> new LedLists(node));
}
