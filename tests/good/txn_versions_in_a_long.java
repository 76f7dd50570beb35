///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Registers.java
//SOURCES ../broken/Retry.java
//SOURCES ../broken/CountedRegisters.java

// level: 6b
//
// The last transaction by Lamport's clock wins. A node skips the versions of a register that it already has.

void main() {
    Maelstrom.serve(node -> new CountedRegisters(node));
}
