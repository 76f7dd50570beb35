///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/ReservedIds.java

// level: 2
//
// A node reserves its ids in blocks. Other requests wait while it does.

void main() {
    Maelstrom.serve(node -> new ReservedIds(node));
}
