///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES ../Logs.java

// The bug: commits are acknowledged, but not kept.

void main() {
    Maelstrom.serve(node -> new Logs(node) {
        @Override
        void commit(Map<String, Long> offsets) {
            node.log("committed " + offsets);
        }
    });
}
