///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Registers on the Raft library MicroRaft, whose members change
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//DEPS org.slf4j:slf4j-simple:2.0.20
//DEPS io.microraft:microraft:0.9
//JAVA_OPTIONS -Dorg.slf4j.simpleLogger.showThreadName=false -Dorg.slf4j.simpleLogger.showLogName=false
//SOURCES ../../Maelstrom.java
//SOURCES EventLoopExecutor.java JsonTransport.java KvNode.java KvStore.java Messages.java Peer.java

// The node of microraft_kv.java in a group that begins with three members. An operator adds and removes members.
//
// maelstrom test --bin lib/examples/microraft/microraft_members.java
// test: -w MembersWorkload.java --node-count 5 --nemesis partition --nemesis-interval 5 --time-limit 30 --rate 20

static final int INITIAL_MEMBERS = 3;

void main() {
    Maelstrom.serve(node -> {
        KvNode kv = new KvNode(node, node.nodes().subList(0, INITIAL_MEMBERS));
        kv.start();
        kv.allowChangesOfMembers();
    });
}
