///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Sums.java
//SOURCES StoredSums.java

// level: 4
// twin: counter_waits_for_a_slow_store
// needs: 3 operations
//
// The bug: an addition waits 5 ms for the one before it, and then goes on anyway. If the store takes a few milliseconds
// to answer, both read the same share.

void main() {
    Maelstrom.serve(node -> new StoredSums(node) {
        boolean isWriting;

        @Override
        void add(long delta) {
            node.waitUntil(() -> !isWriting, 5);
            isWriting = true;
            try {
                increaseShare(delta);
            } finally {
                isWriting = false;
            }
        }
    });
}
