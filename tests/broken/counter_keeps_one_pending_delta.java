///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Sums.java
//SOURCES StoredSums.java

// level: 4
// twin: counter_sums_pending_deltas
// needs: 4 operations
//
// The bug: additions that arrive during a write share the next write, but each replaces the pending delta. It takes
// three additions at once on one node to lose one.

void main() {
    Maelstrom.serve(node -> new StoredSums(node) {
        long pending;

        @Override
        void add(long delta) {
            pending = delta;
            node.withLock("share", () -> {
                long batch = pending;
                pending = 0;
                if (batch != 0) {
                    increaseShare(batch);
                }
            });
        }
    });
}
