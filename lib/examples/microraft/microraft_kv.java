///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Registers (level 7c) on the Raft library MicroRaft
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//DEPS org.slf4j:slf4j-simple:2.0.20
//DEPS io.microraft:microraft:0.9
//JAVA_OPTIONS -Dorg.slf4j.simpleLogger.showThreadName=false -Dorg.slf4j.simpleLogger.showLogName=false
//SOURCES ../../Maelstrom.java
//SOURCES EventLoopExecutor.java JsonTransport.java KvNode.java KvStore.java Messages.java Peer.java

// A lin-kv node on a real Raft library, to copy for a library of your own.
//
// maelstrom challenge 7c lib/examples/microraft/microraft_kv.java
// test 7c: --invariants raft
//
// What it does. MicroRaft elects the leader and replicates the log. The adapter (KvNode) gives it a network
// (JsonTransport), timers (EventLoopExecutor) and a state machine (KvStore), and turns its results into replies. A
// follower forwards requests to the leader.
//
// Why it is correct, if the library is. The leader answers a write or a cas when its entry is applied, and a read when
// a majority has confirmed that it still leads. The adapter repeats no request, and reports a failure of the library as
// definite only if the request is in no log.
//
// What it costs. On three nodes, up to 8 server messages per write, because the leader announces each commit at once,
// and 4 per read. A forwarded request takes 2 more. Requests that arrive together share their messages.
//
// What is left out. A disk: a restarted node would forget its vote and its log, so this node is not for level 7d.
// Changes of membership (see microraft_members.java), and transfers of leadership. Client sessions: a forwarded request
// that the network duplicates runs twice, which is not linearizable.
//
// Logging. slf4j-simple writes the library's log to the node's log, and the options above keep its lines short.

void main() {
    Maelstrom.serve(node -> new KvNode(node).start());
}
