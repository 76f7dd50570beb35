///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Registers (level 7c) on MicroRaft 0.7, which has two bugs
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//DEPS org.slf4j:slf4j-simple:2.0.20
//DEPS io.microraft:microraft:0.7
//JAVA_OPTIONS -Dorg.slf4j.simpleLogger.showThreadName=false -Dorg.slf4j.simpleLogger.showLogName=false
//SOURCES ../../Maelstrom.java
//SOURCES EventLoopExecutor.java JsonTransport.java KvNode.java KvStore.java Messages.java Peer.java

// The node of microraft_kv.java on an earlier version of the library. Do not copy this one.
// Buggy: MicroRaft 0.7 can return a stale read, and can fail to elect a leader. See README.md in this folder.
//
// test 7c: --invariants raft

void main() {
    Maelstrom.serve(node -> new KvNode(node).start());
}
