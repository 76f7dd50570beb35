///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Logs.java

// level: 5a
//
// The bug: a commit copies the table of all offsets, waits while it stores the copy, and then puts it in place. That
// undoes a commit of another key in between.

void main() {
    Maelstrom.serve(node -> new Logs(node) {
        @Override
        void commit(Map<String, Long> offsets) {
            Map<String, Long> table = new TreeMap<>(committed);
            table.putAll(offsets);
            node.linKv().write(node.id(), table);
            committed.clear();
            committed.putAll(table);
        }
    });
}
