///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../Maelstrom.java

// A lock service. The first node is the leader, and the others forward to it. After a timeout, they tell the client
// that the outcome is unknown. The locks are in the leader's memory, so they do not survive a kill.
//
// test: -w LockWorkload.java --node-count 3 --nemesis partition

record Acquire(long key, String owner) {}
record AcquireOk(boolean granted) {}
record Release(long key, String owner) {}
record ReleaseOk() {}

Maelstrom.Node node;
final Map<Long, String> holders = new HashMap<>();

String leader() {
    return node.nodes().getFirst();
}

AcquireOk acquire(Acquire request) {
    if (node.id().equals(leader())) {
        return new AcquireOk(holders.putIfAbsent(request.key(), request.owner()) == null);
    }
    return node.forward(leader(), request, AcquireOk.class);
}

ReleaseOk release(Release request) {
    if (!node.id().equals(leader())) {
        return node.forward(leader(), request, ReleaseOk.class);
    }
    if (!holders.remove(request.key(), request.owner())) {
        throw new Maelstrom.RpcError(Maelstrom.Code.PRECONDITION_FAILED, "not the holder");
    }
    return new ReleaseOk();
}

void main() {
    Maelstrom.serve(node -> {
        this.node = node;
        node.on(Acquire.class, this::acquire);
        node.on(Release.class, this::release);
    });
}
