import static io.microraft.MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER;
import static io.microraft.MembershipChangeMode.REMOVE_MEMBER;

import module java.base;
import io.microraft.Ordered;
import io.microraft.QueryPolicy;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.exception.CannotReplicateException;
import io.microraft.exception.IndeterminateStateException;
import io.microraft.exception.MismatchingRaftGroupMembersCommitIndexException;
import io.microraft.exception.NotLeaderException;
import io.microraft.report.RaftGroupMembers;

/** The adapter: configures MicroRaft, gives it the requests of clients, and turns its results into replies. */
final class KvNode {

    // A client waits for 1 s, and a forwarding follower for 0.8 s.
    private static final long RESULT_TIMEOUT_MILLIS = 500;

    // The defaults suit production: a leader is replaced after 10 s, and a snapshot is taken every 50,000 commits.
    // With those, a run would see few elections and no snapshot.
    private static final RaftConfig CONFIG = RaftConfig.newBuilder()
            .setLeaderHeartbeatPeriodSecs(1) // the smallest possible value
            .setLeaderHeartbeatTimeoutSecs(2)
            .setLeaderElectionTimeoutMillis(500)
            .setCommitCountToTakeSnapshot(50)
            .build();

    // An operator's requests. A change names the index of the members that it is meant for, like a compare-and-set.
    record ListMembers() {}
    record ListMembersOk(long index, List<String> members) {}
    record AddMember(String node, long index) {}
    record AddMemberOk() {}
    record RemoveMember(String node, long index) {}
    record RemoveMemberOk() {}

    private final Maelstrom.Node node;
    private final JsonTransport transport;
    private final RaftNode raft;

    KvNode(Maelstrom.Node node) {
        this(node, node.nodes());
    }

    /** Creates a node of a group that begins with these members. Any other node waits until it is added. */
    KvNode(Maelstrom.Node node, List<String> initialMembers) {
        this.node = node;
        transport = new JsonTransport(node);
        raft = RaftNode.newBuilder()
                .setGroupId(JsonTransport.GROUP_ID)
                .setLocalEndpoint(new Peer(node.id()))
                .setInitialGroupMembers(Peer.endpoints(initialMembers))
                .setConfig(CONFIG)
                .setTransport(transport)
                .setExecutor(new EventLoopExecutor(node))
                .setStateMachine(new KvStore())
                .build();
    }

    /** Starts the library, and begins to serve clients. */
    void start() {
        transport.deliverTo(raft);
        raft.start();

        node.on(KvStore.Read.class, (read, from) -> serve(read, from, KvStore.ReadOk.class));
        node.on(KvStore.Write.class, (write, from) -> serve(write, from, KvStore.WriteOk.class));
        node.on(KvStore.Cas.class, (cas, from) -> serve(cas, from, KvStore.CasOk.class));
    }

    /** Begins to serve an operator, too. */
    void allowChangesOfMembers() {
        node.on(ListMembers.class, (list, from) -> onLeader(list, from, ListMembersOk.class, () -> {
            RaftGroupMembers group = raft.getCommittedMembers();
            return new ListMembersOk(group.getLogIndex(), Peer.names(group.getMembers()));
        }));
        node.on(AddMember.class, (add, from) -> onLeader(add, from, AddMemberOk.class, () -> {
            await(raft.changeMembership(new Peer(add.node()), ADD_OR_PROMOTE_TO_FOLLOWER, add.index()));
            return new AddMemberOk();
        }));
        node.on(RemoveMember.class, (remove, from) -> onLeader(remove, from, RemoveMemberOk.class, () -> {
            await(raft.changeMembership(new Peer(remove.node()), REMOVE_MEMBER, remove.index()));
            return new RemoveMemberOk();
        }));
    }

    private <R> R serve(KvStore.Operation request, String from, Class<R> replyType) {
        return onLeader(request, from, replyType, () -> replyType.cast(await(submit(request))));
    }

    /** Runs a request on the leader. It is forwarded at most once, so it cannot circle between two followers. */
    private <R> R onLeader(Object request, String from, Class<R> replyType, Supplier<R> handler) {
        RaftEndpoint leader = raft.getTerm().getLeaderEndpoint();
        if (raft.getLocalEndpoint().equals(leader)) {
            return handler.get();
        }
        boolean isForwarded = node.nodes().contains(from);
        if (leader == null || isForwarded) {
            throw new Maelstrom.RpcError(Maelstrom.Code.TEMPORARILY_UNAVAILABLE, node.id() + " is not the leader");
        }
        return node.forward(Peer.nameOf(leader), request, replyType);
    }

    /** Gives a request to the library. A read needs no entry in the log. */
    private CompletableFuture<Ordered<Object>> submit(KvStore.Operation request) {
        if (request instanceof KvStore.Read) {
            return raft.query(request, QueryPolicy.LINEARIZABLE, Optional.empty(), Optional.empty());
        }
        return raft.replicate(request);
    }

    /** Returns the state machine's reply, or throws the error that the client gets. */
    private Object await(CompletableFuture<? extends Ordered<?>> future) {
        // future.get() would block the library, too.
        boolean isDone = node.waitUntil(future::isDone, RESULT_TIMEOUT_MILLIS);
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
     * Translates a failure of the library. A definite error promises that the request never takes effect, and the
     * checker relies on that. An indefinite error promises nothing, so it is the safe choice when in doubt.
     */
    private static Maelstrom.RpcError errorFor(Throwable failure) {
        return switch (failure) {
            // Definite: the node has refused a write before appending it, or given up a read, which changes nothing.
            case NotLeaderException _ ->
                    new Maelstrom.RpcError(Maelstrom.Code.TEMPORARILY_UNAVAILABLE, "the leader has been deposed");
            // Definite: too many requests are in flight, or a new leader cannot serve reads yet. Nothing was appended.
            case CannotReplicateException _ ->
                    new Maelstrom.RpcError(Maelstrom.Code.TEMPORARILY_UNAVAILABLE, "the leader is not ready");
            // Definite: another change of the members has come first. Nothing was appended.
            case MismatchingRaftGroupMembersCommitIndexException _, IllegalArgumentException _ ->
                    new Maelstrom.RpcError(Maelstrom.Code.PRECONDITION_FAILED, "the members have changed");
            // Indefinite: the leader has appended the entry and was then deposed. The next leader may commit it.
            case IndeterminateStateException _ ->
                    new Maelstrom.RpcError(Maelstrom.Code.TIMEOUT, "the leader has been deposed before the commit");
            // Indefinite: we cannot tell how far the request has come.
            default -> new Maelstrom.RpcError(Maelstrom.Code.CRASH, failure.toString());
        };
    }
}
