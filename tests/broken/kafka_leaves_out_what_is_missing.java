///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Logs.java
//SOURCES StoredLogs.java

// level: 5b
//
// The bug: an offset is reserved before its message is stored. A poll in between leaves it out and returns those after
// it, so the client never asks for it again.

void main() {
    Maelstrom.serve(node -> new StoredLogs(node) {
        @Override
        List<List<Long>> choose(List<List<Long>> messages) {
            return messages.stream().filter(message -> message.getLast() != MISSING).toList();
        }
    });
}
