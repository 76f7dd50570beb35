///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../Maelstrom.java

// A lock service with a bug. The first node is the leader, and the others ask it. After a timeout, they tell the client
// that nothing has happened, but the leader may have granted the lock. lock_fixed.java is the fixed version.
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
    try {
        return node.rpc(leader(), request, AcquireOk.class);
    } catch (Maelstrom.RpcError _) {
        throw new Maelstrom.RpcError(Maelstrom.Code.TEMPORARILY_UNAVAILABLE, "no leader");
    }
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
