///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Registers (levels 7a and 7b): one node decides, and the others ask it
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java

// maelstrom test --bin lib/examples/leader.java
// test: -w lin-kv --node-count 3 --concurrency 2n --time-limit 20 --rate 100
//
// What it is: registers that clients read, write, and change if they still have a certain value (compare-and-set). The
// first node, the leader, has all of them. The other nodes pass each request on to it, and its answer back.
//
// Why it is right: the leader carries out one request after the other, so a read finds what was written last, whichever
// node the client has asked. If the leader's answer does not come, the request may have been carried out or not. Then
// the client gets a TIMEOUT, which says just that. To send a compare-and-set again would be wrong: if the first one has
// worked, the second one finds a new value, and fails.
//
// What it costs: 2 messages for each request that another node gets. That is 1.3 for each operation on three nodes.
//
// What is wrong: while the leader is isolated, the others can do nothing, though they are a majority. If it is killed,
// everything is lost.

record Read(Object key) {}
record ReadOk(Object value) {}
record Write(Object key, Object value) {}
record WriteOk() {}
record Cas(Object key, Object from, Object to) {}
record CasOk() {}

final Map<Object, Object> registers = new HashMap<>(); // only the leader's has something in it

void serve(Maelstrom.Node node) {
    node.on(Read.class, request -> new ReadOk(find(request.key())));
    node.on(Write.class, request -> {
        registers.put(request.key(), request.value());
        return new WriteOk();
    });
    node.on(Cas.class, request -> {
        Object value = find(request.key());
        if (!value.equals(request.from())) {
            throw new Maelstrom.RpcError(Maelstrom.Code.PRECONDITION_FAILED, "the value is " + value);
        }
        registers.put(request.key(), request.to());
        return new CasOk();
    });
}

Object find(Object key) {
    return Optional.ofNullable(registers.get(key)).orElseThrow(() ->
            new Maelstrom.RpcError(Maelstrom.Code.KEY_DOES_NOT_EXIST, "nobody has written " + key));
}

void follow(Maelstrom.Node node, String leader) {
    node.on(Read.class, request -> node.forward(leader, request, ReadOk.class));
    node.on(Write.class, request -> node.forward(leader, request, WriteOk.class));
    node.on(Cas.class, request -> node.forward(leader, request, CasOk.class));
}

void main() {
    Maelstrom.serve(node -> {
        String leader = node.nodes().getFirst();
        if (node.id().equals(leader)) {
            serve(node);
        } else {
            follow(node, leader);
        }
    });
}
