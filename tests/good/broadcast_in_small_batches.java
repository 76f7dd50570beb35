///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Messages.java
//SOURCES ../broken/Retry.java
//SOURCES ../broken/QueuedMessages.java

// level: 3c
//
// Correct, but slow: a peer gets ten values every half second, so a backlog of 1,100 values takes nearly a minute.

void main() {
    Maelstrom.serve(node -> new QueuedMessages(node) {
        @Override
        List<Long> nextBatch(Set<Long> backlog) {
            return backlog.stream().limit(10).toList();
        }
    });
}
