///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES ../Messages.java

// The bug: the set begins with a value that no client has sent.

void main() {
    Maelstrom.serve(node -> new Messages(node).messages.add(-1L));
}
