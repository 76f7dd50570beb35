///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/QuorumStore.java

// test: -w lin-kv --node-count 3 --concurrency 2n --rate 20 --time-limit 10 --without cas
// test: --nemesis partition --nemesis-interval 2
//
// Two quorums overlap if the number of nodes is odd.

void main() {
    Maelstrom.serve(QuorumStore::new);
}
