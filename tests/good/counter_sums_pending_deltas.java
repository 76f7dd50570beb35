///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Sums.java
//SOURCES ../broken/StoredSums.java

// level: 4
//
// A group commit: additions that arrive during a write share the next write.

void main() {
    Maelstrom.serve(node -> new StoredSums(node) {
        long pending;

        @Override
        void add(long delta) {
            pending += delta;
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
