///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Challenge 4, Counter: exact sums from a stale store
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.2.4
//SOURCES lib/Maelstrom.java

// Challenge 4, Grow-only counter, on Maelstrom's store seq-kv, which may answer from an old state.
//
//     maelstrom test -w g-counter --bin counter.java --node-count 3 --rate 100 --time-limit 20 --nemesis partition
//
// What it does. The store has a G-counter: a key for each node, with the sum of what its clients have added. Nodes
// never compete for a key, and a read adds up all keys. A node has one write under way at a time, and all requests that
// arrive meanwhile share the next one (group commit).
//
// Why adds are exact. A node stores its sum, not the add, so a write is idempotent and can be retried. Each write is a
// compare-and-set that raises a version, so a late duplicate never replaces a newer state. A restarted node is a new
// incarnation: it begins a new sum, and keeps the old ones beside it.
//
// Why reads are fresh. Once a node has changed something, this store shows it nothing older. So a read first commits a
// new version, as a barrier. On other stores, ask for a linearizable read.
//
// What it costs. 2 server messages for an add, and 2 per node for a read.
//
// What is left out. If the store does not answer, the client gets an error, and the add may still count.
//
// Try this. Replace `stored.version() + 1` with `0`. The barrier then changes nothing, and some totals are old.

record Add(long delta) {}
record AddOk() {}
record Read() {}
record ReadOk(long value) {}

/** The value of a node's key: a sum for each of its incarnations. */
record Share(Map<String, Long> sums, long version) {
    static final Share NONE = new Share(Map.of(), 0);

    long total() {
        return sums.values().stream().mapToLong(sum -> sum).sum();
    }
}

String incarnation;
long sum; // of this incarnation's adds
Share stored = Share.NONE; // what this node last saw in its key
long requested; // how many requests have asked for a commit
long committed; // how many of them have got it
boolean isWriting;

void main() {
    Maelstrom.serve(node -> {
        Maelstrom.Kv store = node.seqKv();
        incarnation = Long.toUnsignedString(node.random().nextLong(), 36);
        node.on(Add.class, request -> {
            sum += request.delta();
            commit(node);
            return new AddOk();
        });
        node.on(Read.class, _ -> {
            commit(node);
            long own = stored.total();
            List<Share> others = node.together(node.peers(), peer -> store.readOr(peer, Share.NONE));
            return new ReadOk(own + others.stream().mapToLong(Share::total).sum());
        });
    });
}

/** Returns once a write that began after this call has succeeded, whichever request made it. */
void commit(Maelstrom.Node node) {
    long ticket = ++requested;
    if (!node.waitUntil(() -> committed >= ticket || !isWriting, Maelstrom.RPC_TIMEOUT_MILLIS)) {
        throw new Maelstrom.RpcError(Maelstrom.Code.TIMEOUT, "the store is slow");
    }
    while (committed < ticket) {
        isWriting = true;
        try {
            tryWrite(node.seqKv(), node.id());
        } finally {
            isWriting = false;
        }
    }
}

void tryWrite(Maelstrom.Kv store, String key) {
    long group = requested;
    Map<String, Long> sums = new HashMap<>(stored.sums());
    sums.put(incarnation, sum);
    Share next = new Share(sums, stored.version() + 1);
    try {
        store.casOrCreate(key, stored, next);
        stored = next;
        committed = group;
    } catch (Maelstrom.RpcError _) { // after a restart, or a lost or duplicated message
        stored = store.readOr(key, Share.NONE);
    }
}
