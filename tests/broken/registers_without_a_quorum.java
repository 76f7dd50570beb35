///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES QuorumStore.java

// test: -w lin-kv --node-count 3 --concurrency 2n --rate 20 --time-limit 10 --without cas
// test: --nemesis partition --nemesis-interval 2
// convicted of: workload
// twin: registers_by_quorums
//
// The bug: a node that has waited for a quorum in vain goes on alone.

void main() {
    Maelstrom.serve(node -> new QuorumStore(node) {
        @Override
        void withoutQuorum() {
        }
    });
}
