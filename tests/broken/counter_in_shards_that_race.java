///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Sums.java ShardedSums.java

// test: -w g-counter --node-count 5 --rate 50 --time-limit 5
// convicted of: errors
// twin: counter_in_shards
//
// The bug: a shard waits between reading its share and writing it, so one of two overlapping additions is lost.

void main() {
    Maelstrom.serve(node -> new ShardedSums(node) {
        @Override
        void increase(long delta) {
            long before = share;
            node.sleep(20);
            share = before + delta;
        }
    });
}
