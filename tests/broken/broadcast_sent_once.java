///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Messages.java

// test: -w broadcast --node-count 5 --topology line --rate 20 --time-limit 10 --nemesis partition
// convicted of: lost
// level: 3c
//
// The bug: a message lost in a partition is never sent again.

void main() {
    Maelstrom.serve(node -> new Messages(node) {
        @Override
        void accept(long message) {
            if (messages.add(message)) {
                neighbours.forEach(neighbour -> node.send(neighbour, new Broadcast(message)));
            }
        }
    });
}
