///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Registers.java
//SOURCES VersionedRegisters.java
//SOURCES ConfirmedRegisters.java

// level: 6b
//
// The bug: writes are repeated to the other node for ten seconds. A cut may last longer.

void main() {
    Maelstrom.serve(node -> new ConfirmedRegisters(node) {
        @Override
        boolean goesOn(long begin) {
            return node.now() < begin + 10_000;
        }
    });
}
