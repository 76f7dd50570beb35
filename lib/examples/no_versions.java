///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Registers (level 7c) with a bug: a majority without versions
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java Registers.java Rounds.java

// maelstrom test --bin lib/examples/no_versions.java
// test: -w lin-kv --node-count 3 --concurrency 2n --time-limit 20 --rate 100 --nemesis partition
// level: 7c
//
// What it does. Every node has a copy of each register. A read collects the values of a majority (prepare), and a write
// stores its value on a majority (accept). A compare-and-set does both.
//
// Buggy: one node of the majority has the newest value, but nothing says which one. So a read can return an old value.
// no_write_back.java gives each value a version.

record Prepare(Object key) {}
record Copy(Object value) {}
record Accept(Object key, Object value) {}
record AcceptOk() {}

final Map<Object, Object> values = new HashMap<>(); // by key

void main() {
    Maelstrom.serve(node -> {
        node.on(Prepare.class, request -> new Copy(values.get(request.key())));
        node.on(Accept.class, request -> {
            values.put(request.key(), request.value());
            return new AcceptOk();
        });
        Registers.serve(node, request -> {
            Object found = request.f().equals("write") ? null : prepare(node, request.key());
            if (request.changes(found)) {
                accept(node, request.key(), request.to());
            }
            return request.reply(found);
        });
    });
}

/** Asks a majority. Returns this node's value, or else the first that a peer reports, or else null. */
Object prepare(Maelstrom.Node node, Object key) {
    List<Copy> answers = Rounds.ask(node, new Prepare(key), Copy.class);
    Object fromPeers = answers.stream().map(Copy::value).filter(Objects::nonNull).findFirst().orElse(null);
    return values.getOrDefault(key, fromPeers);
}

void accept(Maelstrom.Node node, Object key, Object value) {
    values.put(key, value);
    Rounds.ask(node, new Accept(key, value), AcceptOk.class);
}
