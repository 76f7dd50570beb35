///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Messages.java

// level: 3b
//
// Each node passes a new value on to the neighbours that Maelstrom has given it, once. Nothing is lost without a cut.

void main() {
    Maelstrom.serve(node -> new Messages(node) {
        record Pass(long message) {}

        {
            node.hear(Pass.class, (pass, _) -> accept(pass.message()));
        }

        @Override
        void accept(long message) {
            if (messages.add(message)) {
                neighbours.forEach(neighbour -> node.send(neighbour, new Pass(message)));
            }
        }
    });
}
