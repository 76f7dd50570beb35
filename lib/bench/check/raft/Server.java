package bench.check.raft;

import module java.base;
import bench.check.raft.RaftMessage.AppendEntries;
import bench.check.raft.RaftMessage.Request;
import bench.check.raft.RaftMessage.RequestVote;
import bench.check.raft.Votes.Vote;
import bench.history.Event.Send;
import tools.jackson.databind.JsonNode;

/**
 * The checker's model of one Raft node, inferred from the messages that the node sends and receives. It holds the
 * node's obligations (its votes, its term, and the entries that it has acknowledged), what its log may contain, and a
 * few more facts that are only shown to the user.
 */
final class Server {

    private static final long NEVER_KILLED = -1;

    final String id;
    final Inbox inbox = new Inbox();

    private final Logs logs;

    // The node's obligations.

    final Votes votes = new Votes();
    final Promises promises = new Promises();
    private AcknowledgedPrefix acknowledgedPrefix = AcknowledgedPrefix.NONE;

    /**
     * The same for only the requests that have brought entries. A node that writes those must also save their leader's
     * term, so even after a kill, no earlier leader may replace them.
     */
    private AcknowledgedPrefix writtenPrefix = AcknowledgedPrefix.NONE;

    /** By term, the first {@code append_entries} that the node has sent as its leader. */
    private final Map<Long, Send> firstAppendEntries = new HashMap<>();

    // What the node may have.

    final PossibleEntries possibleEntries = new PossibleEntries();

    /** The id of the last message that any node sent before this node was last killed, or {@link #NEVER_KILLED}. */
    private long lastMessageIdBeforeKill = NEVER_KILLED;

    /** The highest term that the node has sent. Its messages of older terms do not move {@link #logEnd}. */
    private long term;

    /**
     * The last entry of the node's log, as far as the messages tell. Verdicts depend on this in only one way: when the
     * node becomes a leader, its term is assumed to begin after this entry, until an entry of that term is sent.
     */
    private Position logEnd = new Position(0, 0);

    /** Whether {@link #logEnd} comes from the node's own {@code request_vote}, rather than from replicated entries. */
    private boolean isLogEndClaimed;

    // Only shown to the user. No verdict depends on these.

    private Role role = Role.FOLLOWER;
    private long commitIndex = Position.NONE.index();

    private enum Role {
        FOLLOWER,
        CANDIDATE,
        LEADER,
        DOWN
    }

    Server(String id, Logs logs) {
        this.id = id;
        this.logs = logs;
    }

    Position logEnd() {
        return logEnd;
    }

    /** Returns what the user is shown about this node now. */
    ServerState state() {
        long baseIndex = logs.baseIndex();
        String roleName = role.name().toLowerCase(Locale.ROOT);
        long nothingCommitted = Math.min(baseIndex, 0); // -1 if the first entry has index 0
        long commit = Math.max(commitIndex, nothingCommitted);
        long lastIndex = logEnd.term() > 0 ? logEnd.index() : baseIndex;
        return new ServerState(roleName, term, votes.describe(term), commit, logEnd.term(), lastIndex);
    }

    // ---- What the node sends ----

    /** Notes that the node asks for a vote. Call this before noting its vote for itself. */
    void noteVoteRequest(RequestVote request, Send send) {
        noteTerm(request.term());
        boolean isBoundByVote = votes.in(term).stream().anyMatch(vote -> !mayHaveForgotten(vote, term));
        boolean beginsCampaign = request.term() == term && !isBoundByVote;
        if (beginsCampaign) {
            role = Role.CANDIDATE;
            logEnd = request.end();
            isLogEndClaimed = true;
        }
        promises.addUntilKill(request.term(), List.of(send));
    }

    /** Notes that the node, as a leader, sends entries or a heartbeat. */
    void noteAppendEntries(AppendEntries request, Send send) {
        firstAppendEntries.putIfAbsent(request.term(), send);
        promises.addDurable(request.term(), List.of(send));
        possibleEntries.noteSent(request);
        noteTerm(request.term());
        if (request.term() != term) {
            return;
        }

        role = Role.LEADER;
        if (request.end().index() >= logEnd.index()) {
            logEnd = request.end();
        }
        isLogEndClaimed = false;
        commitIndex = Math.max(commitIndex, request.leaderCommit());
    }

    /** Notes a term that the node has sent. As in Raft, a higher term makes the node a follower. */
    void noteTerm(long sentTerm) {
        if (sentTerm > term) {
            term = sentTerm;
            role = Role.FOLLOWER;
        }
    }

    /** Notes that the node has accepted a leader's entries or snapshot, and so must keep them. */
    void noteAcknowledgement(Delivery delivery, Send reply) {
        List<Send> evidence = List.of(delivery.send(), reply);
        acknowledgedPrefix = acknowledgedPrefix.afterAccepting(delivery.request(), evidence);
        boolean isHeartbeat = delivery.request() instanceof AppendEntries append && append.entries().isEmpty();
        if (!isHeartbeat) {
            writtenPrefix = writtenPrefix.afterAccepting(delivery.request(), evidence);
        }
    }

    /** Notes that a commit of this index depends on the node's acknowledgement, so that it must keep those entries. */
    void bindTo(Term.Ack ack, long index, Send commit) {
        if (ack.request() instanceof AppendEntries append) { // a snapshot is always confirmed as a whole
            Request committed = append.upTo(index);
            acknowledgedPrefix = acknowledgedPrefix.afterAccepting(committed, Breaches.concat(ack.evidence(), commit));
        }
    }

    AcknowledgedPrefix writtenPrefix() {
        return writtenPrefix;
    }

    /** Adopts the entries and the commit index of a request that has passed the consistency check. */
    void adoptEntries(Request accepted) {
        if (accepted.term() == term) {
            role = Role.FOLLOWER;
        }

        Position end = accepted.end();
        boolean bringsNewEntry = logs.hasEntryAt(end) && !logs.positionAt(logEnd, end.index()).equals(end);
        if (bringsNewEntry) {
            logEnd = end;
            isLogEndClaimed = false;
        }

        long committed = end.index(); // a snapshot has only committed entries
        if (accepted instanceof AppendEntries append) {
            committed = Math.min(append.leaderCommit(), end.index());
        }
        commitIndex = Math.max(commitIndex, committed);
    }

    /** Notes that the node has refused a request. It may have truncated its log nevertheless. */
    void noteRefusal(Request request) {
        acknowledgedPrefix = acknowledgedPrefix.afterTruncation(request, logs);
    }

    /** Notes that the node has shown that it has no entries after this one. */
    void truncateLogAfter(Position end) {
        logEnd = end;
    }

    // ---- What happens to the node ----

    /** Puts a request into the inbox, with the node's current obligations, and notes what the request brings. */
    void receive(Send send, Request request, JsonNode msgId) {
        AcknowledgedPrefix prefix = request instanceof RequestVote ? guaranteedPrefix() : acknowledgedPrefix;
        inbox.add(new Delivery(send, request, msgId, promises.latest(), prefix));
        possibleEntries.noteReceived(request);
    }

    void showAsDown() {
        role = Role.DOWN;
    }

    /**
     * Releases the node from the obligations that it need not have saved to disk.
     *
     * @param lastMessageId the id of the last message that any node has sent so far
     */
    void noteKill(long lastMessageId) {
        lastMessageIdBeforeKill = lastMessageId;
        promises.forgetUnlessDurable();
        acknowledgedPrefix = guaranteedPrefix();
        // A node that may forget its leader's term may also follow an earlier leader again.
        if (acknowledgedPrefix.leaderTerm() > promises.latest().term()) {
            acknowledgedPrefix = acknowledgedPrefix.withoutLeader();
        }
        inbox.clear();
    }

    /** Notes that the node starts or restarts. As in Raft, it is then a follower, and knows of no commit. */
    void noteStart() {
        role = Role.FOLLOWER;
        commitIndex = Position.NONE.index();
    }

    // ---- What the rules ask ----

    /**
     * Returns the entries that the node must still have: those that it has acknowledged, less any that an unanswered
     * request may have made it truncate. For example:
     *
     * <ol>
     * <li>n1 acknowledges entry 2 of term 1.
     * <li>n1 receives a request of term 2 that replaces all entries, and is killed before it replies.
     * <li>n1 votes for a log that ends with entry 1. That is allowed, because n1 may have deleted entry 2 in step 2.
     * </ol>
     */
    AcknowledgedPrefix guaranteedPrefix() {
        AcknowledgedPrefix prefix = acknowledgedPrefix;
        for (Delivery delivery : inbox.unanswered()) {
            prefix = prefix.afterTruncation(delivery.request(), logs);
        }
        return prefix;
    }

    /**
     * Returns the last entry that the node has sent or acknowledged. Returns empty if there is none, if the node has
     * since claimed its own end of the log, or if it was ever killed and so may have lost entries.
     */
    Optional<Position> lastReplicatedEntry() {
        boolean isKnown = logEnd.isEntry() && !isLogEndClaimed && lastMessageIdBeforeKill == NEVER_KILLED;
        return isKnown ? Optional.of(logEnd) : Optional.empty();
    }

    boolean hasLed(long someTerm) {
        return firstAppendEntries.containsKey(someTerm);
    }

    /** Returns the node's first {@code append_entries} of a term that it has led. */
    Send firstAppendEntriesOf(long ledTerm) {
        return firstAppendEntries.get(ledTerm);
    }

    /**
     * Whether a correct node may have forgotten this vote. A candidate may ask for votes before it has saved its own,
     * if it counts its own only afterwards. So a kill can erase its vote for itself, unless it has led that term.
     */
    boolean mayHaveForgotten(Vote vote, long termOfVote) {
        return vote.candidate().equals(id) && wasKilledSince(vote.evidence()) && !hasLed(termOfVote);
    }

    /** Returns a sentence to append if the node was killed after it had sent one of these messages, or else "". */
    String describeRestartSince(List<Send> evidence) {
        return wasKilledSince(evidence) ? " It has restarted in between." : "";
    }

    /** Whether the node was killed after it had sent one of these messages. */
    boolean wasKilledSince(List<Send> evidence) {
        return evidence.stream().anyMatch(send -> send.src().equals(id) && send.id() <= lastMessageIdBeforeKill);
    }
}
