///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Sums.java ../broken/ShardedSums.java

// test: -w g-counter --node-count 5 --rate 50 --time-limit 5
//
// Half of the nodes are shards, so it needs two nodes.

void main() {
    Maelstrom.serve(ShardedSums::new);
}
