///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Logs.java

// level: 5a
// twin: kafka_polls_the_oldest_page
// needs: 514 operations
//
// The bug: a poll returns at most 512 messages, and chooses the newest. A reader that is further behind skips the rest.

void main() {
    Maelstrom.serve(node -> new Logs(node) {
        @Override
        List<List<Long>> poll(String key, long offset) {
            List<List<Long>> unread = super.poll(key, offset);
            return unread.subList(Math.max(0, unread.size() - 512), unread.size());
        }
    });
}
