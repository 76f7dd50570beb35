///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES ../Logs.java

// The bug: of a commit with more than 64 keys, the rest is ignored.

void main() {
    Maelstrom.serve(node -> new Logs(node) {
        @Override
        void commit(Map<String, Long> offsets) {
            offsets.keySet().stream().limit(64).forEach(key -> committed.put(key, offsets.get(key)));
        }
    });
}
