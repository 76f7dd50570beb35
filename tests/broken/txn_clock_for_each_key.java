///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Registers.java
//SOURCES VersionedRegisters.java
//SOURCES ConfirmedRegisters.java

// level: 6b
//
// The bug: each key has a clock of its own. The nodes agree in the end, but of two transactions, each can win one of
// their keys (G0).

void main() {
    Maelstrom.serve(node -> new ConfirmedRegisters(node) {
        @Override
        long time(Object key) {
            return storedTime(key) + 1;
        }
    });
}
