///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Registers on one node (level 7a): a map with compare-and-set
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java

// maelstrom test --bin lib/examples/one_store.java
// test: -w lin-kv --node-count 1 --concurrency 2n --time-limit 20 --rate 100
//
// What it does. The registers are a map. Handlers take turns, and none waits, so each request takes effect at one
// instant: nothing comes between the comparison of a cas and its change.
//
// What is left out. With several nodes, each has registers of its own.

record Read(Object key) {}
record ReadOk(Object value) {}
record Write(Object key, Object value) {}
record WriteOk() {}
record Cas(Object key, Object from, Object to) {}
record CasOk() {}

final Map<Object, Object> registers = new HashMap<>();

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

void main() {
    Maelstrom.serve(this::serve);
}
