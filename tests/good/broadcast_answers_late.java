///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Messages.java

// level: 3c
//
// A node takes two seconds for each answer, as a program with a slow disk may. Clients wait for five.

void main() {
    Maelstrom.serve(node -> new Messages(node) {
        {
            node.every(1_000, () -> node.peers().forEach(peer -> node.send(peer, new News(messages))));
        }

        @Override
        void accept(long message) {
            super.accept(message);
            node.sleep(2_000);
        }

        @Override
        ReadOk read() {
            node.sleep(2_000);
            return super.read();
        }
    });
}
