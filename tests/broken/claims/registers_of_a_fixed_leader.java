///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES ../LedStore.java

// The bug: no other node takes over while the first one is isolated.

void main() {
    Maelstrom.serve(node -> new LedStore(node));
}
