///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Messages.java
//SOURCES Retry.java
//SOURCES SavedMessages.java

// level: 8
//
// The bug: a node that starts again has its messages, but does not tell its peers what it had not told them yet.

void main() {
    Maelstrom.serve(node -> new SavedMessages(node) {
        @Override
        void begin() {
            node.log(messages.size() + " messages are on the disk");
        }
    });
}
