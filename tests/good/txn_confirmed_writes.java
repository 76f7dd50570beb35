///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Registers.java
//SOURCES ../broken/VersionedRegisters.java
//SOURCES ../broken/ConfirmedRegisters.java

// level: 6c
//
// The last write by Lamport's clock wins. The writes of a transaction travel together, and again after a second without
// an answer. A peer gets one request at a time, with all that it has not confirmed.

void main() {
    Maelstrom.serve(ConfirmedRegisters::new);
}
