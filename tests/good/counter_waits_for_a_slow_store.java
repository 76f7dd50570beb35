///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Sums.java
//SOURCES ../broken/StoredSums.java

// level: 4
//
// An addition waits for the one before it, however long the store takes.

void main() {
    Maelstrom.serve(node -> new StoredSums(node) {
        boolean isWriting;

        @Override
        void add(long delta) {
            while (isWriting) {
                node.waitUntil(() -> !isWriting, 5);
            }
            isWriting = true;
            try {
                increaseShare(delta);
            } finally {
                isWriting = false;
            }
        }
    });
}
