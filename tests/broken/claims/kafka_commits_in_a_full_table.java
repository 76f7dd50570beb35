///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES ../Logs.java

// The bug: the table of commits has room for 512 keys. Commits of further keys are acknowledged, but dropped.

void main() {
    Maelstrom.serve(node -> new Logs(node) {
        @Override
        void commit(Map<String, Long> offsets) {
            offsets.forEach((key, offset) -> {
                if (committed.size() < 512 || committed.containsKey(key)) {
                    committed.put(key, offset);
                }
            });
        }
    });
}
