///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Challenge 2, Unique IDs: no node asks another
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES lib/Maelstrom.java

// Challenge 2, Unique IDs: no id is given twice, even during a partition. Guide: lib/docs/guide/unique-ids.md
//
//     maelstrom test -w unique-ids --bin unique_ids.java --time-limit 30 --rate 1000 --node-count 3 \
//         --availability total --nemesis partition
//
// What it does. An id is the node's name, 64 random bits and a count, such as n0-8f3a52c07be91d64-1.
//
// Why it is correct. Each node has its own name, so it asks nobody. The count differs in each reply. A restarted node
// counts from 1 again, so each incarnation draws new random bits. After a million starts of one node, the chance that
// two of them drew the same bits is 1 in 37 million.
//
// What it costs. No messages between nodes. The ids are long, and not sorted by time.
//
// Try this. Replace `node.random().nextLong()` with `0`, and add --nemesis kill. Restarted nodes repeat their ids.

record Generate() {}
record GenerateOk(String id) {}

long count; // needs no lock, because handlers take turns

void main() {
    Maelstrom.serve(node -> {
        String incarnation = node.id() + "-" + Long.toHexString(node.random().nextLong());
        node.on(Generate.class, _ -> new GenerateOk(incarnation + "-" + ++count));
    });
}
