///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Messages.java
//SOURCES FlushedMessages.java

// level: 3b
// twin: broadcast_iterates_over_a_copy
// needs: 2 operations
//
// The bug: a handler waits for peers while it iterates over the outbox. If a second request adds a value meanwhile, a
// ConcurrentModificationException costs the first its reply. No acknowledged value is lost.

void main() {
    Maelstrom.serve(node -> new FlushedMessages(node) {
        @Override
        List<Long> undelivered() {
            return outbox;
        }
    });
}
