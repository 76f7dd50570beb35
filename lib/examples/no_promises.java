///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Registers (level 7c) with a bug: compare-and-set without promises
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java Registers.java Rounds.java VersionedCopies.java

// maelstrom test --bin lib/examples/no_promises.java
// test: -w lin-kv --node-count 3 --concurrency 2n --time-limit 20 --rate 100 --nemesis partition
// level: 7c
//
// What it does. This is no_write_back.java, but a request that changes nothing has an accept round, too: it stores the
// copy that it has found on a majority. Reads and writes are then linearizable. (The algorithm is ABD: Attiya, Bar-Noy
// and Dolev, 1995, in its form for several writers.)
//
// Buggy: two compare-and-sets can find the same value in their prepare rounds, and then both succeed. In quorum.java, a
// node that answers a prepare promises to refuse the accept of any request with a lower number.

void main() {
    Maelstrom.serve(node -> {
        VersionedCopies copies = new VersionedCopies(node);
        Registers.serve(node, request -> {
            VersionedCopies.Copy newest = copies.prepare(request.key());
            if (request.changes(newest.value())) {
                copies.accept(request.key(), copies.next(newest, request.to()));
            } else {
                copies.accept(request.key(), newest);
            }
            return request.reply(newest.value());
        });
    });
}
