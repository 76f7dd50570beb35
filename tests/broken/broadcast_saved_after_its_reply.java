///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Messages.java
//SOURCES Retry.java
//SOURCES SavedMessages.java

// level: 8
//
// The bug: a node answers first, and writes to its disk in the same instant. A kill can come in between.

void main() {
    Maelstrom.serve(node -> new SavedMessages(node) {
        @Override
        void accept(long message) {
            node.after(0, () -> super.accept(message));
        }
    });
}
