package bench.check.raft;

import module java.base;
import bench.check.raft.RaftMessage.AppendEntries;
import bench.check.raft.RaftMessage.InstallSnapshot;
import bench.check.raft.RaftMessage.Request;
import bench.check.raft.RaftMessage.RequestVote;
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

    /** The node's first vote in each term. To ask for votes is to vote for oneself. */
    private final Map<Long, Vote> votes = new HashMap<>();

    /** The latest term in which the node has asked for votes, led, or accepted a request. */
    private Promise promise = new Promise(0, List.of());

    /** The latest promise that the node must still keep after a restart; see {@link #notePromise}. */
    private Promise durablePromise = promise;

    private AcknowledgedPrefix acknowledgedPrefix = AcknowledgedPrefix.NONE;

    // What the node may have.

    /** The entries that the node has received, or has named as a leader. */
    private final Set<Position> seenEntries = new HashSet<>();

    /** The highest index that a snapshot which the node received includes. */
    private long snapshotIndex;

    /** The highest commit index that the node has received. It may have compacted its log below that index. */
    private long highestReceivedCommit;

    /** The id of the last message that any node sent before this node was last killed. */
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

    /** By term, another candidate for which the node has also voted. */
    private final Map<Long, String> secondVotes = new HashMap<>();

    private Role role = Role.FOLLOWER;
    private long commitIndex = Position.NONE.index();

    private enum Role {
        FOLLOWER,
        CANDIDATE,
        LEADER,
        DOWN
    }

    /** A vote, with the messages that show it. */
    record Vote(String candidate, List<Send> evidence) {}

    /** The obligation to refuse all requests of terms before this one, with the messages that created it. */
    record Promise(long term, List<Send> evidence) {}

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
        return new ServerState(roleName, term, describeCurrentVote(), commit, logEnd.term(), lastIndex);
    }

    private String describeCurrentVote() {
        Vote first = votes.get(term);
        if (first == null) {
            return "";
        }
        String second = secondVotes.get(term);
        return second == null ? first.candidate : first.candidate + "," + second;
    }

    // ---- What the node sends ----

    /** Notes that the node asks for a vote. Call this before noting its vote for itself. */
    void noteVoteRequest(RequestVote request, Send send) {
        noteTerm(request.term());
        boolean beginsCampaign = request.term() == term && !votes.containsKey(term);
        if (beginsCampaign) {
            role = Role.CANDIDATE;
            logEnd = request.end();
            isLogEndClaimed = true;
        }
        notePromise(request, List.of(send));
    }

    /** Notes a vote, and returns the node's first vote in that term, which may be this one. */
    Vote noteVote(long voteTerm, Vote vote) {
        Vote first = votes.computeIfAbsent(voteTerm, _ -> vote);
        if (!first.candidate.equals(vote.candidate)) {
            secondVotes.put(voteTerm, vote.candidate);
        }
        return first;
    }

    /** Notes that the node, as a leader, sends entries or a heartbeat. */
    void noteAppendEntries(AppendEntries request, Send send) {
        notePromise(request, List.of(send));
        seenEntries.add(request.previous());
        seenEntries.addAll(request.entries());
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

    /**
     * Notes that the node takes part in a request's term, by sending or accepting the request.
     *
     * <p>The promise must survive a restart only if it comes with a vote or with an entry of that term, because nothing
     * else relies on it. For example:
     *
     * <ol>
     * <li>n1, in term 1, accepts a heartbeat of term 2 that names only entries of term 1.
     * <li>n1 is killed, and restarts in term 1.
     * <li>n1 accepts a request of term 1. That breaks no promise.
     * </ol>
     */
    void notePromise(Request request, List<Send> evidence) {
        Promise given = new Promise(request.term(), evidence);
        if (given.term > promise.term) {
            promise = given;
        }
        boolean mustBeDurable = request instanceof RequestVote || request.end().term() == given.term;
        if (mustBeDurable && given.term > durablePromise.term) {
            durablePromise = given;
        }
    }

    /** Notes that the node has accepted a leader's entries or snapshot, and so must keep them. */
    void noteAcknowledgement(Delivery delivery, Send reply) {
        acknowledgedPrefix = acknowledgedPrefix.afterAccepting(delivery.request(), delivery.send(), reply);
    }

    /** Adopts the entries and the commit index of a request that has passed the consistency check. */
    void follow(Request accepted) {
        if (accepted.term() == term) {
            role = Role.FOLLOWER;
        }

        Position end = accepted.end();
        boolean bringsNewEntry = logs.hasEntryAt(end) && !logs.at(logEnd, end.index()).equals(end);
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
    void forgetAfter(Position end) {
        logEnd = end;
    }

    // ---- What happens to the node ----

    /** Puts a request into the inbox, with the node's current obligations, and notes what the request brings. */
    void receive(Send send, Request request, JsonNode msgId) {
        AcknowledgedPrefix prefix = request instanceof RequestVote ? guaranteedPrefix() : acknowledgedPrefix;
        inbox.add(new Delivery(send, request, msgId, promise, prefix));

        if (request instanceof AppendEntries append) {
            seenEntries.addAll(append.entries());
            highestReceivedCommit = Math.max(highestReceivedCommit, append.leaderCommit());
        } else if (request instanceof InstallSnapshot snapshot) {
            snapshotIndex = Math.max(snapshotIndex, snapshot.end().index());
        }
    }

    void showAsDown() {
        role = Role.DOWN;
    }

    /**
     * Releases the node from the obligations that it need not have saved to disk.
     *
     * @param lastMessageId the id of the last message that any node has sent so far
     */
    void kill(long lastMessageId) {
        lastMessageIdBeforeKill = lastMessageId;
        promise = durablePromise;
        acknowledgedPrefix = guaranteedPrefix();
        // A node that may forget its leader's term may also follow an earlier leader again.
        if (acknowledgedPrefix.leaderTerm() > durablePromise.term) {
            acknowledgedPrefix = acknowledgedPrefix.withoutLeader();
        }
        inbox.clear();
    }

    /** Notes that the node starts or restarts. As in Raft, it is then a follower, and knows of no commit. */
    void start() {
        role = Role.FOLLOWER;
        commitIndex = Position.NONE.index();
    }

    // ---- What the rules ask ----

    /** Whether the node's log or snapshot can possibly contain this position. */
    boolean mayHave(Position position) {
        return !position.isEntry() || position.index() <= snapshotIndex || seenEntries.contains(position);
    }

    /** Whether the node may have replaced the entry at this index with a snapshot. */
    boolean mayHaveCompacted(long index) {
        return index <= snapshotIndex || index < highestReceivedCommit;
    }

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

    /** Returns a sentence to append if the node was killed after it had sent one of these messages, or else "". */
    String describeRestartSince(List<Send> evidence) {
        boolean hasRestarted =
                evidence.stream().anyMatch(send -> send.src().equals(id) && send.id() <= lastMessageIdBeforeKill);
        return hasRestarted ? " It has restarted in between." : "";
    }
}
