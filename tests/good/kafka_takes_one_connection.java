///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Logs.java
//SOURCES ../broken/PooledLogs.java

// level: 5a
//
// A send makes both of its writes through one connection, so it never waits for the pool while it holds one.

void main() {
    Maelstrom.serve(node -> new PooledLogs(node));
}
