///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES ../Messages.java

// The bug: once a node has 20 values, it answers no more reads.

void main() {
    Maelstrom.serve(node -> new Messages(node) {
        @Override
        ReadOk read() {
            return messages.size() < 20 ? super.read() : null;
        }
    });
}
