///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ReservedIds.java

// level: 2
// twin: ids_reserved_under_a_lock
// needs: 2 operations
//
// The bug: two requests that find the block of their node used up both reserve the same next block.

void main() {
    Maelstrom.serve(node -> new ReservedIds(node) {
        @Override
        long generate() {
            return nextCount();
        }
    });
}
