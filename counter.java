///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Challenge 4, Counter: exact sums from a stale store
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES lib/Maelstrom.java

// Challenge 4, Grow-only counter, on Maelstrom's seq-kv, whose reads may be stale. Guide: lib/docs/guide/counter.md
//
//     maelstrom test -w g-counter --bin counter.java --node-count 3 --rate 100 --time-limit 20 --nemesis partition
//
// What it does. The store has a G-counter: a key for each node, with the sum of what its clients have added. Nodes
// never compete for a key, and a read adds up all keys. A node keeps nothing itself, so a kill loses nothing.
//
// Why reads are fresh. Once a node has written a value that its key has never had, this store shows it nothing older.
// So a read first writes a random number, as a barrier. On other stores, ask for a linearizable read.
//
// Why adds are exact. An add is a compare-and-set, which is tried again if the store refuses it. But the refusal may be
// that of a duplicate. So a node makes one add at a time, and stores its id beside the sum, where a retry finds it.
//
// What it costs. 4 server messages for an add. 2 for a read, and 2 more per node.
//
// What is left out. A node's adds wait for each other; a group commit would let them share a write. If the store is too
// slow for that, or does not answer, the client gets an error, and the add may still count.
//
// Try this. Replace `"barrier", node.random().nextLong()` with `"barrier", 0`. The key has had 0, so totals are old.

record Add(long delta) {}
record AddOk() {}
record Read() {}
record ReadOk(long value) {}

/** The value of a node's key. */
record Share(long sum, long lastAddId) {
    static final Share NONE = new Share(0, 0);

    Share plus(long delta, long addId) {
        return addId == lastAddId ? this : new Share(sum + delta, addId);
    }
}

void main() {
    Maelstrom.serve(node -> {
        node.on(Add.class, request -> add(node, request.delta()));
        node.on(Read.class, _ -> read(node));
    });
}

AddOk add(Maelstrom.Node node, long delta) {
    long addId = node.random().nextLong();
    node.withLock("add", Maelstrom.REPLY_LIMIT_MILLIS, // if earlier adds take longer, the client has left
            () -> node.seqKv().update(node.id(), Share.NONE, share -> share.plus(delta, addId)));
    return new AddOk();
}

ReadOk read(Maelstrom.Node node) {
    node.seqKv().write("barrier", node.random().nextLong());
    List<Share> shares = node.together(node.nodes(), key -> node.seqKv().readOr(key, Share.NONE));
    return new ReadOk(shares.stream().mapToLong(Share::sum).sum());
}
