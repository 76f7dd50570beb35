///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java

// A naive solution of level 4: all nodes compete for one key in seq-kv, with a compare-and-set for each request.

record Add(long delta) {}
record AddOk() {}
record Read() {}
record ReadOk(long value) {}

void main() {
    Maelstrom.serve(node -> {
        node.on(Add.class, add -> {
            node.seqKv().update("total", 0L, total -> total + add.delta());
            return new AddOk();
        });
        node.on(Read.class, _ -> {
            // seq-kv may answer from an old state, but not from one before this node's latest write.
            node.seqKv().write("barrier", node.random().nextLong());
            return new ReadOk(node.seqKv().update("total", 0L, total -> total));
        });
    });
}
