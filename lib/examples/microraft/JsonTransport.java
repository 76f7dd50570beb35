import module java.base;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.InstallSnapshotResponse;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;
import io.microraft.transport.Transport;

/**
 * Carries MicroRaft's messages over Maelstrom's network, as the records of {@link Messages}. It only translates: a lost
 * message stays lost, because timeouts and retries belong to the library under test.
 */
final class JsonTransport implements Transport {

    static final String GROUP_ID = "kv";

    private final Maelstrom.Node node;
    private final RaftModelFactory factory = new DefaultRaftModelFactory();

    JsonTransport(Maelstrom.Node node) {
        this.node = node;
    }

    /** A node cannot see a partition. It can only send, and get no reply. */
    @Override
    public boolean isReachable(RaftEndpoint peer) {
        return true;
    }

    // ---- From the library to the network ----

    @Override
    public void send(RaftEndpoint peer, RaftMessage message) {
        node.send(Peer.nameOf(peer), encode(message));
    }

    private static Record encode(RaftMessage message) {
        int term = message.getTerm();
        return switch (message) {
            case PreVoteRequest m -> new Messages.PreVote(term, m.getLastLogIndex(), m.getLastLogTerm());
            case PreVoteResponse m -> new Messages.PreVoteResult(term, m.isGranted());
            case VoteRequest m -> new Messages.RequestVote(term, m.getLastLogIndex(), m.getLastLogTerm(), m.isSticky());
            case VoteResponse m -> new Messages.RequestVoteResult(term, m.isGranted());
            case AppendEntriesRequest m -> encodeAppendEntries(m);
            case AppendEntriesSuccessResponse m -> new Messages.AppendEntriesResult(term, true, m.getLastLogIndex(),
                    m.getQuerySequenceNumber(), m.getFlowControlSequenceNumber());
            case AppendEntriesFailureResponse m -> new Messages.AppendEntriesResult(term, false,
                    m.getExpectedNextIndex(), m.getQuerySequenceNumber(), m.getFlowControlSequenceNumber());
            case InstallSnapshotRequest m when m.isSenderLeader() -> encodeSnapshot(m);
            case InstallSnapshotRequest m -> new Messages.FollowerSnapshot(encodeSnapshot(m));
            case InstallSnapshotResponse m -> new Messages.FetchSnapshot(term, m.getSnapshotIndex(),
                    m.getQuerySequenceNumber(), m.getFlowControlSequenceNumber());
            default -> throw new IllegalArgumentException("there is no record for " + message);
        };
    }

    private static Messages.AppendEntries encodeAppendEntries(AppendEntriesRequest m) {
        List<Messages.Entry> entries = m.getLogEntries().stream().map(JsonTransport::encodeEntry).toList();
        return new Messages.AppendEntries(m.getTerm(), m.getPreviousLogIndex(), m.getPreviousLogTerm(),
                m.getCommitIndex(), entries, m.getQuerySequenceNumber(), m.getFlowControlSequenceNumber());
    }

    private static Messages.Entry encodeEntry(LogEntry entry) {
        return new Messages.Entry(entry.getIndex(), entry.getTerm(), encodeOperation(entry.getOperation()));
    }

    private static Messages.Payload encodeOperation(Object operation) {
        if (operation instanceof UpdateRaftGroupMembersOp change) {
            return new Messages.MemberChange(change.getMode(), Peer.nameOf(change.getEndpoint()),
                    Peer.names(change.getMembers()), Peer.names(change.getVotingMembers()));
        }
        return (KvStore.Operation) operation;
    }

    private static Messages.MembersView encodeMembers(RaftGroupMembersView view) {
        return new Messages.MembersView(view.getLogIndex(), Peer.names(view.getMembers()),
                Peer.names(view.getVotingMembers()));
    }

    private static Messages.InstallSnapshot encodeSnapshot(InstallSnapshotRequest m) {
        Optional<KvStore.Snapshot> data =
                Optional.ofNullable(m.getSnapshotChunk()).map(chunk -> (KvStore.Snapshot) chunk.getOperation());
        return new Messages.InstallSnapshot(m.getTerm(), m.getSnapshotIndex(), m.getSnapshotTerm(),
                Peer.names(m.getSnapshottedMembers()), encodeMembers(m.getGroupMembersView()), data,
                m.getQuerySequenceNumber(), m.getFlowControlSequenceNumber());
    }

    // ---- From the network to the library ----

    /** Registers a handler for each record, which rebuilds the library's message and passes it on. */
    void deliverTo(RaftNode raft) {
        node.hear(Messages.PreVote.class, (m, from) -> raft.handle(decode(m, from)));
        node.hear(Messages.PreVoteResult.class, (m, from) -> raft.handle(decode(m, from)));
        node.hear(Messages.RequestVote.class, (m, from) -> raft.handle(decode(m, from)));
        node.hear(Messages.RequestVoteResult.class, (m, from) -> raft.handle(decode(m, from)));
        node.hear(Messages.AppendEntries.class, (m, from) -> raft.handle(decode(m, from)));
        node.hear(Messages.AppendEntriesResult.class, (m, from) -> raft.handle(decode(m, from)));
        node.hear(Messages.InstallSnapshot.class, (m, from) -> raft.handle(decode(m, from, true)));
        node.hear(Messages.FollowerSnapshot.class, (m, from) -> raft.handle(decode(m.snapshot(), from, false)));
        node.hear(Messages.FetchSnapshot.class, (m, from) -> raft.handle(decode(m, from)));
    }

    private RaftMessage decode(Messages.PreVote m, String from) {
        return factory.createPreVoteRequestBuilder()
                .setGroupId(GROUP_ID).setSender(new Peer(from)).setTerm(m.term())
                .setLastLogIndex(m.lastLogIndex()).setLastLogTerm(m.lastLogTerm())
                .build();
    }

    private RaftMessage decode(Messages.PreVoteResult m, String from) {
        return factory.createPreVoteResponseBuilder()
                .setGroupId(GROUP_ID).setSender(new Peer(from)).setTerm(m.term())
                .setGranted(m.voteGranted())
                .build();
    }

    private RaftMessage decode(Messages.RequestVote m, String from) {
        return factory.createVoteRequestBuilder()
                .setGroupId(GROUP_ID).setSender(new Peer(from)).setTerm(m.term())
                .setLastLogIndex(m.lastLogIndex()).setLastLogTerm(m.lastLogTerm())
                .setSticky(m.sticky())
                .build();
    }

    private RaftMessage decode(Messages.RequestVoteResult m, String from) {
        return factory.createVoteResponseBuilder()
                .setGroupId(GROUP_ID).setSender(new Peer(from)).setTerm(m.term())
                .setGranted(m.voteGranted())
                .build();
    }

    private RaftMessage decode(Messages.AppendEntries m, String from) {
        return factory.createAppendEntriesRequestBuilder()
                .setGroupId(GROUP_ID).setSender(new Peer(from)).setTerm(m.term())
                .setPreviousLogIndex(m.prevLogIndex()).setPreviousLogTerm(m.prevLogTerm())
                .setCommitIndex(m.leaderCommit())
                .setLogEntries(m.entries().stream().map(this::decodeEntry).toList())
                .setQuerySequenceNumber(m.querySeq()).setFlowControlSequenceNumber(m.flowSeq())
                .build();
    }

    private LogEntry decodeEntry(Messages.Entry entry) {
        return factory.createLogEntryBuilder()
                .setIndex(entry.index()).setTerm(entry.term()).setOperation(decodeOperation(entry.operation()))
                .build();
    }

    private Object decodeOperation(Messages.Payload operation) {
        if (operation instanceof Messages.MemberChange change) {
            return factory.createUpdateRaftGroupMembersOpBuilder()
                    .setMode(change.mode()).setEndpoint(new Peer(change.node()))
                    .setMembers(Peer.endpoints(change.members())).setVotingMembers(Peer.endpoints(change.voters()))
                    .build();
        }
        return operation;
    }

    private RaftMessage decode(Messages.AppendEntriesResult m, String from) {
        if (m.success()) {
            return factory.createAppendEntriesSuccessResponseBuilder()
                    .setGroupId(GROUP_ID).setSender(new Peer(from)).setTerm(m.term())
                    .setLastLogIndex(m.index())
                    .setQuerySequenceNumber(m.querySeq()).setFlowControlSequenceNumber(m.flowSeq())
                    .build();
        }
        return factory.createAppendEntriesFailureResponseBuilder()
                .setGroupId(GROUP_ID).setSender(new Peer(from)).setTerm(m.term())
                .setExpectedNextIndex(m.index())
                .setQuerySequenceNumber(m.querySeq()).setFlowControlSequenceNumber(m.flowSeq())
                .build();
    }

    // No message has chunk numbers, because a snapshot of KvStore is one chunk.

    private RaftMessage decode(Messages.InstallSnapshot m, String from, boolean isFromLeader) {
        SnapshotChunk chunk = m.data().isPresent() ? decodeChunk(m) : null;
        return factory.createInstallSnapshotRequestBuilder()
                .setGroupId(GROUP_ID).setSender(new Peer(from)).setTerm(m.term())
                .setSenderLeader(isFromLeader)
                .setSnapshotIndex(m.lastIncludedIndex()).setSnapshotTerm(m.lastIncludedTerm())
                .setSnapshottedMembers(Peer.endpoints(m.holders()))
                .setSnapshotChunk(chunk).setTotalSnapshotChunkCount(1)
                .setGroupMembersView(decodeMembers(m.group()))
                .setQuerySequenceNumber(m.querySeq()).setFlowControlSequenceNumber(m.flowSeq())
                .build();
    }

    private SnapshotChunk decodeChunk(Messages.InstallSnapshot m) {
        return factory.createSnapshotChunkBuilder()
                .setIndex(m.lastIncludedIndex()).setTerm(m.lastIncludedTerm()).setOperation(m.data().orElseThrow())
                .setSnapshotChunkIndex(0).setSnapshotChunkCount(1)
                .setGroupMembersView(decodeMembers(m.group()))
                .build();
    }

    private RaftMessage decode(Messages.FetchSnapshot m, String from) {
        return factory.createInstallSnapshotResponseBuilder()
                .setGroupId(GROUP_ID).setSender(new Peer(from)).setTerm(m.term())
                .setSnapshotIndex(m.snapshotIndex()).setRequestedSnapshotChunkIndex(0)
                .setQuerySequenceNumber(m.querySeq()).setFlowControlSequenceNumber(m.flowSeq())
                .build();
    }

    private RaftGroupMembersView decodeMembers(Messages.MembersView view) {
        return factory.createRaftGroupMembersViewBuilder()
                .setLogIndex(view.index())
                .setMembers(Peer.endpoints(view.members())).setVotingMembers(Peer.endpoints(view.voters()))
                .build();
    }
}
