///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES ../Logs.java

// The bug: a poll returns nothing below the committed offset.

void main() {
    Maelstrom.serve(node -> new Logs(node) {
        @Override
        List<List<Long>> poll(String key, long offset) {
            return super.poll(key, Math.max(offset, committed.getOrDefault(key, 0L)));
        }
    });
}
