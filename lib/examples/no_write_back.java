///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Registers (level 7c) with a bug: a read without its second round
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java Registers.java Rounds.java VersionedCopies.java

// maelstrom test --bin lib/examples/no_write_back.java
// test: -w lin-kv --node-count 3 --concurrency 2n --time-limit 20 --rate 100 --nemesis partition
// level: 7c
//
// What it does. This is no_versions.java with a version beside each value. Every request first finds the newest copy of
// a majority (prepare). If it changes the value, it then stores that on a majority, with a higher version (accept).
//
// Buggy: a read can return the value of an unfinished write, which only one node has. A later read that asks the other
// nodes then returns the old value. no_promises.java writes back what it has read.

void main() {
    Maelstrom.serve(node -> {
        VersionedCopies copies = new VersionedCopies(node);
        Registers.serve(node, request -> {
            VersionedCopies.Copy newest = copies.prepare(request.key());
            if (request.changes(newest.value())) {
                copies.accept(request.key(), copies.next(newest, request.to()));
            }
            return request.reply(newest.value());
        });
    });
}
