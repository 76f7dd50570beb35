///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Messages.java

// test: -w broadcast --node-count 5 --rate 20 --time-limit 5 --nemesis partition
// convicted of: lost
// level: 3c
//
// The bug: a node sends all its values whenever a client brings a new one. That repairs earlier losses, but nothing
// repairs the last one.

void main() {
    Maelstrom.serve(node -> new Messages(node) {
        @Override
        void accept(long message) {
            messages.add(message);
            node.peers().forEach(peer -> node.send(peer, new News(messages)));
        }
    });
}
