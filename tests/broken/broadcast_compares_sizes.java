///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Messages.java

// level: 3c
//
// The bug: nodes compare how many values they have, and exchange nothing if the numbers are equal. After a cut, two
// nodes may have equally many, but different ones.

void main() {
    Maelstrom.serve(node -> new Messages(node) {
        record Size(int size) {}

        {
            node.hear(Size.class, (size, from) -> {
                if (size.size() != messages.size()) {
                    node.send(from, new News(messages));
                }
            });
            node.every(500, () -> node.peers().forEach(peer -> node.send(peer, new Size(messages.size()))));
        }
    });
}
