///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES ../Messages.java

// The bug: the node writes to the client that sent its init, which has left by then.

void main() {
    Maelstrom.serve(node -> {
        new Messages(node);
        node.after(5_000, () -> node.send("c0", new Messages.BroadcastOk()));
    });
}
