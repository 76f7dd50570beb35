///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Challenge 4, Counter: exact sums from a stale store
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.2.4
//SOURCES lib/Maelstrom.java

// Challenge 4, Grow-only counter, on Maelstrom's store seq-kv, which may answer from an old state.
//
//     maelstrom test -w g-counter --bin counter.java --node-count 3 --rate 100 --time-limit 20 --nemesis partition
//
// What it does. The store has a G-counter: each node's own sum of what its clients add. A read returns the total.
//
// Why adds are exact. `update` reads the sums, and replaces them only if nobody has done so since (compare-and-set).
// Otherwise it tries again. A node stores its sum, not the add, so twice is the same as once. Each version has a random
// number, so a late request never matches a newer one. A restarted node begins a new sum, and the old one stays.
//
// Why reads are fresh. Once a node has changed something, this store shows it nothing older. So each read first writes
// a random number, which is always a change. On other stores, ask for a linearizable read.
//
// What it costs. 4.4 messages for each request. All nodes compete for one key: 25 nodes need about 35 messages with
// --rate 1000 --latency 10, and some clients get no answer.
//
// What is left out. If the store does not answer, the client gets an error, and the add may still count.

record Add(long delta) {}
record AddOk() {}
record Read() {}
record ReadOk(long value) {}

/** What the store has: a sum for each start of a node, and a random number. */
record Sums(Map<String, Long> byStart, long version) {}

final Sums none = new Sums(Map.of(), 0);
long sum; // of the adds since this start

void main() {
    Maelstrom.serve(node -> {
        Maelstrom.Kv store = node.seqKv();
        String start = node.id() + "-" + node.random().nextLong();
        node.on(Add.class, request -> {
            sum += request.delta();
            store.update("sums", none, old -> {
                Map<String, Long> sums = new HashMap<>(old.byStart());
                sums.put(start, sum); // also has the adds that came while the store answered
                return new Sums(sums, node.random().nextLong());
            });
            return new AddOk();
        });
        node.on(Read.class, _ -> {
            store.write("last read", node.random().nextLong());
            // store.write("last read", 0); // wrong: try it instead, and some totals are old
            Collection<Long> sums = store.readOr("sums", none).byStart().values(); // none, if nobody has added yet
            return new ReadOk(sums.stream().mapToLong(each -> each).sum());
        });
    });
}
