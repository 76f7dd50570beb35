///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES ../Messages.java
//SOURCES ../Retry.java
//SOURCES ../SavedMessages.java

// The bug: a node spreads new values only once it has its topology, which a restarted node never gets.

void main() {
    Maelstrom.serve(node -> new SavedMessages(node) {
        @Override
        void accept(long message) {
            if (!neighbours.isEmpty()) {
                super.accept(message);
            } else if (messages.add(message)) {
                save(message);
            }
        }
    });
}
