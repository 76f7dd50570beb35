///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Registers.java
//SOURCES Retry.java
//SOURCES CountedRegisters.java

// level: 6b
// twin: txn_versions_in_a_long
// needs: 130 operations
//
// The bug: a node reads a peer's version as a signed byte. Version 128 of a register seems older than version 127, and
// the replicas diverge.

void main() {
    Maelstrom.serve(node -> new CountedRegisters(node) {
        @Override
        void receive(Write write) {
            super.receive(new Write(write.key(), write.value(), (byte) write.version(), write.time(), write.node()));
        }
    });
}
