///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Registers (level 7c) on the Raft library MicroRaft
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.2.4
//DEPS io.microraft:microraft:0.7
//DEPS org.slf4j:slf4j-simple:1.7.36
//JAVA_OPTIONS -Dorg.slf4j.simpleLogger.showThreadName=false -Dorg.slf4j.simpleLogger.showLogName=false
//SOURCES ../../Maelstrom.java EventLoopExecutor.java JsonTransport.java KvStore.java Messages.java Peer.java

import io.microraft.Ordered;
import io.microraft.QueryPolicy;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.exception.CannotReplicateException;
import io.microraft.exception.IndeterminateStateException;
import io.microraft.exception.NotLeaderException;

// A lin-kv node on a real Raft library, to copy for a library of your own.
// Buggy: MicroRaft 0.7 can fail to elect a leader although a majority is connected. See README.md in this folder.
//
// maelstrom challenge 7c lib/examples/microraft/microraft_kv.java
// test 7c: --invariants raft
//
// What it does. MicroRaft elects the leader and replicates the log. This adapter gives it a network (JsonTransport),
// timers (EventLoopExecutor) and a state machine (KvStore), and turns its results into replies. A follower forwards
// requests to the leader.
//
// Why it is correct, if the library is. The leader answers a write or a cas when its entry is applied, and a read when
// a majority has confirmed that it still leads. The adapter repeats no request, and reports a failure of the library as
// definite only if the request is in no log.
//
// What it costs. On three nodes, up to 8 server messages per write, because the leader announces each commit at once,
// and 4 per read. A forwarded request takes 2 more. Requests that arrive together share their messages.
//
// What is left out. A disk: a restarted node would forget its vote and its log, so this node is not for level 7d.
// Changes of membership, and transfers of leadership. Client sessions: a forwarded request that the network duplicates
// runs twice, which is not linearizable.
//
// Logging. slf4j-simple writes the library's log to the node's log, and the options above keep its lines short.

static final long RESULT_TIMEOUT_MILLIS = 500; // a client waits for 1 s, and a forwarding follower for 0.8 s

// The defaults suit production: a leader is replaced after 10 s, and a snapshot is taken every 50,000 commits. With
// those, a run would see few elections and no snapshot.
static final RaftConfig CONFIG = RaftConfig.newBuilder()
        .setLeaderHeartbeatPeriodSecs(1) // the smallest possible value
        .setLeaderHeartbeatTimeoutSecs(2)
        .setLeaderElectionTimeoutMillis(500)
        .setCommitCountToTakeSnapshot(50)
        .build();

Maelstrom.Node node;
RaftNode raft;

void main() {
    Maelstrom.serve(this::setUp);
}

void setUp(Maelstrom.Node node) {
    this.node = node;
    JsonTransport transport = new JsonTransport(node);
    raft = RaftNode.newBuilder()
            .setGroupId(JsonTransport.GROUP_ID)
            .setLocalEndpoint(new Peer(node.id()))
            .setInitialGroupMembers(Peer.endpoints(node.nodes()))
            .setConfig(CONFIG)
            .setTransport(transport)
            .setExecutor(new EventLoopExecutor(node))
            .setStateMachine(new KvStore())
            .build();
    transport.deliverTo(raft);
    raft.start();

    node.on(KvStore.Read.class, (read, from) -> serve(read, from, KvStore.ReadOk.class));
    node.on(KvStore.Write.class, (write, from) -> serve(write, from, KvStore.WriteOk.class));
    node.on(KvStore.Cas.class, (cas, from) -> serve(cas, from, KvStore.CasOk.class));
}

/** Runs a request on the leader. It is forwarded at most once, so it cannot circle between two followers. */
<R> R serve(KvStore.Operation request, String from, Class<R> replyType) {
    RaftEndpoint leader = raft.getTerm().getLeaderEndpoint();
    if (raft.getLocalEndpoint().equals(leader)) {
        return replyType.cast(await(submit(request)));
    }
    boolean isForwarded = node.nodes().contains(from);
    if (leader == null || isForwarded) {
        throw new Maelstrom.RpcError(Maelstrom.Code.TEMPORARILY_UNAVAILABLE, node.id() + " is not the leader");
    }
    return node.forward(Peer.nameOf(leader), request, replyType);
}

/** Gives a request to the library. A read needs no entry in the log. */
CompletableFuture<Ordered<Object>> submit(KvStore.Operation request) {
    if (request instanceof KvStore.Read) {
        return raft.query(request, QueryPolicy.LINEARIZABLE, Optional.empty(), Optional.empty());
    }
    return raft.replicate(request);
}

/** Returns the state machine's reply, or throws the error that the client gets. */
Object await(CompletableFuture<Ordered<Object>> future) {
    boolean isDone = node.waitUntil(future::isDone, RESULT_TIMEOUT_MILLIS); // future.get() would block the library, too
    if (!isDone) {
        throw new Maelstrom.RpcError(Maelstrom.Code.TIMEOUT, "no majority has answered yet"); // it may still commit
    }
    if (future.isCompletedExceptionally()) {
        throw errorFor(future.exceptionNow());
    }
    Object reply = future.resultNow().getResult();
    if (reply instanceof KvStore.Refusal refusal) {
        throw new Maelstrom.RpcError(refusal.code(), refusal.text());
    }
    return reply;
}

/**
 * Translates a failure of the library. A definite error promises that the request never takes effect, and the checker
 * relies on that. An indefinite error promises nothing, so it is the safe choice when in doubt.
 */
Maelstrom.RpcError errorFor(Throwable failure) {
    return switch (failure) {
        // Definite: the node has refused a write before appending it, or given up a read, which changes nothing.
        case NotLeaderException _ ->
                new Maelstrom.RpcError(Maelstrom.Code.TEMPORARILY_UNAVAILABLE, "the leader has been deposed");
        // Definite: too many requests are in flight, or a new leader cannot serve reads yet. Nothing was appended.
        case CannotReplicateException _ ->
                new Maelstrom.RpcError(Maelstrom.Code.TEMPORARILY_UNAVAILABLE, "the leader is not ready");
        // Indefinite: the leader has appended the entry and was then deposed. The next leader may commit it.
        case IndeterminateStateException _ ->
                new Maelstrom.RpcError(Maelstrom.Code.TIMEOUT, "the leader has been deposed before the commit");
        // Indefinite: we cannot tell how far the request has come.
        default -> new Maelstrom.RpcError(Maelstrom.Code.CRASH, failure.toString());
    };
}
