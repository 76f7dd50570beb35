///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.2.4
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Registers.java
//SOURCES ../broken/Retry.java
//SOURCES ../broken/CountedRegisters.java

// level: 6b
//
// Each register counts its versions, and the highest one wins on every node.

void main() {
    Maelstrom.serve(node -> new CountedRegisters(node));
}
