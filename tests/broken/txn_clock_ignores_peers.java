///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Registers.java
//SOURCES VersionedRegisters.java
//SOURCES ConfirmedRegisters.java

// level: 6c
//
// The bug: a node's clock counts only its own transactions within each second. A transaction can read a peer's value,
// replace it, and still lose to it (G1c). All its writes have one timestamp, so it passes 6b.

void main() {
    Maelstrom.serve(node -> new ConfirmedRegisters(node) {
        long time;

        @Override
        List<List<Object>> perform(List<List<Object>> txn) {
            time = Math.max(time + 1, node.now() / 1_000 * 1_000_000);
            return super.perform(txn);
        }

        @Override
        long time(Object key) {
            return time;
        }
    });
}
