///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Messages.java
//SOURCES Retry.java
//SOURCES QueuedMessages.java

// level: 3c
// twin: broadcast_with_a_growing_backlog
// needs: 1026 operations
//
// The bug: the backlog for a peer holds 1,024 values. The peer never gets those that arrive while it is full.

void main() {
    Maelstrom.serve(node -> new QueuedMessages(node) {
        @Override
        void enqueue(Set<Long> backlog, long message) {
            if (backlog.size() < 1_024) {
                backlog.add(message);
            }
        }
    });
}
