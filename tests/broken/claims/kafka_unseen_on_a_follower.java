///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES ../Logs.java

// The bug: sends go to the first node, but the others answer polls from their own, empty logs.

void main() {
    Maelstrom.serve(node -> new Logs(node) {
        @Override
        long send(String key, long msg) {
            String leader = node.nodes().getFirst();
            return node.id().equals(leader) ? super.send(key, msg)
                    : node.rpc(leader, new Send(key, msg), SendOk.class).offset();
        }
    });
}
