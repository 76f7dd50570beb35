///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Logs.java
//SOURCES ../broken/StoredLogs.java

// level: 5b
//
// An offset is reserved before its message is stored. A poll returns nothing behind an offset whose message is missing.

void main() {
    Maelstrom.serve(node -> new StoredLogs(node) {
        @Override
        List<List<Long>> choose(List<List<Long>> messages) {
            return messages.stream().takeWhile(message -> message.getLast() != MISSING).toList();
        }
    });
}
