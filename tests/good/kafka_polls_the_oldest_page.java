///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Logs.java

// level: 5a
//
// A poll returns at most 512 messages, and chooses the oldest.

void main() {
    Maelstrom.serve(node -> new Logs(node) {
        @Override
        List<List<Long>> poll(String key, long offset) {
            List<List<Long>> unread = super.poll(key, offset);
            return unread.subList(0, Math.min(512, unread.size()));
        }
    });
}
