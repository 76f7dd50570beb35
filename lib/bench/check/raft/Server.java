package bench.check.raft;

import module java.base;
import bench.check.raft.RaftMessage.AppendEntries;
import bench.check.raft.RaftMessage.InstallSnapshot;
import bench.check.raft.RaftMessage.Reply;
import bench.check.raft.RaftMessage.Request;
import bench.check.raft.RaftMessage.RequestVote;
import bench.history.Cause;
import bench.history.Event.Send;
import tools.jackson.databind.JsonNode;

/** What the messages imply about one node: what it has promised, and which requests it has yet to answer. */
final class Server {

    final String id;

    private final Logs logs;

    /** By term. To ask for votes is to vote for oneself. */
    private final Map<Long, Vote> votes = new HashMap<>();

    /** The entries that it has received, or has named as a leader. */
    private final Set<Position> known = new HashSet<>();

    private final List<Delivery> unanswered = new ArrayList<>();

    /** The latest term in which it has asked for votes, led, or said yes. */
    private Promise promise = new Promise(0, List.of());

    /** The latest promise that must survive a kill. */
    private Promise saved = promise;

    private AcknowledgedPrefix acknowledgedPrefix = AcknowledgedPrefix.NONE;

    /** The end of the latest snapshot that it has got. */
    private long snapshotIndex;

    /** The highest commit index that it has heard of. It may have compacted its log up to there. */
    private long knownCommit;

    private long lastIdBeforeKill = -1;

    /** The highest term that it has sent. Messages of older terms do not move {@link #last}. */
    private long term;

    /**
     * Where its log ends, as far as the messages tell. Verdicts rest on it in one way: when the node becomes a leader,
     * {@link Logs} takes it for the position after which the new term begins, until an entry of that term says so.
     */
    private Position last = new Position(0, 0);

    /** Whether {@link #last} is what it has said as a candidate. */
    private boolean isLastClaimed;

    // No verdict rests on these three. They are only shown.
    private final Map<Long, String> secondVotes = new HashMap<>();
    private Role role = Role.FOLLOWER;
    private long commitIndex = Position.NONE.index();

    private enum Role {
        FOLLOWER,
        CANDIDATE,
        LEADER,
        DOWN
    }

    record Vote(String candidate, List<Send> evidence) {}

    record Promise(long term, List<Send> evidence) {}

    /** A request, and what bound its receiver when it arrived. Threads may send out of order, so nothing later does. */
    record Delivery(
            Send send, Request request, JsonNode msgId, Promise promise, AcknowledgedPrefix acknowledgedPrefix) {}

    Server(String id, Logs logs) {
        this.id = id;
        this.logs = logs;
    }

    Position last() {
        return last;
    }

    ServerState state() {
        Vote first = votes.get(term);
        String second = secondVotes.containsKey(term) ? "," + secondVotes.get(term) : "";
        long base = logs.baseIndex();
        return new ServerState(
                role.name().toLowerCase(Locale.ROOT),
                term,
                first == null ? "" : first.candidate + second,
                Math.max(commitIndex, Math.min(base, 0)),
                last.term(),
                last.term() > 0 ? last.index() : base);
    }

    // ---- What it sends ----

    void campaign(RequestVote request, Send send) {
        noteTerm(request.term());
        if (request.term() == term && !votes.containsKey(term)) {
            role = Role.CANDIDATE;
            last = request.end();
            isLastClaimed = true;
        }
        promise(request, List.of(send));
    }

    /** Returns its first vote in that term, which may be this one. */
    Vote vote(long inTerm, Vote vote) {
        Vote first = votes.computeIfAbsent(inTerm, _ -> vote);
        if (!first.candidate.equals(vote.candidate)) {
            secondVotes.put(inTerm, vote.candidate);
        }
        return first;
    }

    void lead(AppendEntries request, Send send) {
        promise(request, List.of(send));
        known.add(request.previous());
        known.addAll(request.entries());
        noteTerm(request.term());
        if (request.term() == term) {
            role = Role.LEADER;
            last = request.end().index() >= last.index() ? request.end() : last;
            isLastClaimed = false;
            commitIndex = Math.max(commitIndex, request.leaderCommit());
        }
    }

    void noteTerm(long sent) {
        if (sent > term) {
            term = sent;
            role = Role.FOLLOWER;
        }
    }

    /**
     * A node need save its term only with a vote or with an entry of that term, since nothing else relies on it.
     *
     * <ol>
     * <li>n1, in term 1, accepts a heartbeat of term 2 that names only entries of term 1.
     * <li>n1 is killed, and restarts in term 1.
     * <li>It accepts a request of term 1. That breaks no promise.
     * </ol>
     */
    void promise(Request request, List<Send> evidence) {
        Promise given = new Promise(request.term(), evidence);
        promise = given.term > promise.term ? given : promise;
        boolean mustBeSaved = request instanceof RequestVote || request.end().term() == given.term;
        if (mustBeSaved && given.term > saved.term) {
            saved = given;
        }
    }

    void acknowledge(Delivery asked, Send reply) {
        acknowledgedPrefix = acknowledgedPrefix.afterAccepting(asked.request, asked.send, reply);
    }

    /** Takes the entries and the commit index of a request that has passed the consistency check. */
    void follow(Request accepted) {
        Position end = accepted.end();
        role = accepted.term() == term ? Role.FOLLOWER : role;
        if (logs.hasEntryAt(end) && !logs.at(last, end.index()).equals(end)) {
            last = end;
            isLastClaimed = false;
        }
        commitIndex =
                Math.max(
                        commitIndex,
                        accepted instanceof AppendEntries append
                                ? Math.min(append.leaderCommit(), end.index())
                                : end.index());
    }

    void refuse(Request request) {
        acknowledgedPrefix = acknowledgedPrefix.afterTruncation(request, logs);
    }

    /** It has shown that its log ends here, at the latest. */
    void forgetAfter(Position end) {
        last = end;
    }

    // ---- What happens to it ----

    void receive(Send send, Request request, JsonNode msgId) {
        unanswered.add(
                new Delivery(
                        send, request, msgId, promise, request instanceof RequestVote ? owed() : acknowledgedPrefix));
        if (request instanceof AppendEntries append) {
            known.addAll(append.entries());
            knownCommit = Math.max(knownCommit, append.leaderCommit());
        } else if (request instanceof InstallSnapshot snapshot) {
            snapshotIndex = Math.max(snapshotIndex, snapshot.end().index());
        }
    }

    void goDown() {
        role = Role.DOWN;
    }

    /** @param lastId that of the last message of any node so far */
    void kill(long lastId) {
        lastIdBeforeKill = lastId;
        promise = saved;
        acknowledgedPrefix = owed();
        if (acknowledgedPrefix.leaderTerm()
                > saved.term) { // it forgets that leader's term, so an earlier leader may come back
            acknowledgedPrefix = acknowledgedPrefix.withoutLeader();
        }
        unanswered.clear();
    }

    void start() {
        role = Role.FOLLOWER;
        commitIndex = Position.NONE.index();
    }

    // ---- What the rules ask ----

    boolean mayHave(Position position) {
        return !position.isEntry() || position.index() <= snapshotIndex || known.contains(position);
    }

    boolean mayHaveCompacted(long index) {
        return index <= snapshotIndex || index < knownCommit;
    }

    /**
     * Its floor, without what a request that it has not answered yet may have truncated.
     *
     * <ol>
     * <li>n1 acknowledges entry 2 of term 1.
     * <li>It receives a request of term 2 that replaces all entries, and is killed before it replies.
     * <li>It votes for a log that ends with entry 1. That is lawful, because it may have lost entry 2 in step 2.
     * </ol>
     */
    AcknowledgedPrefix owed() {
        AcknowledgedPrefix owed = acknowledgedPrefix;
        for (Delivery delivery : unanswered) {
            owed = owed.afterTruncation(delivery.request, logs);
        }
        return owed;
    }

    /** The last entry that it has sent or acknowledged. Empty after a restart, which may have lost entries. */
    Optional<Position> lastShownEntry() {
        return isLastClaimed || lastIdBeforeKill >= 0 ? Optional.empty() : Optional.of(last).filter(Position::isEntry);
    }

    /** A sentence to append if it was killed after it had sent one of these messages; otherwise nothing. */
    String restartSince(List<Send> evidence) {
        return evidence.stream().anyMatch(send -> send.src().equals(id) && send.id() <= lastIdBeforeKill)
                ? " It has restarted in between."
                : "";
    }

    // ---- Replies ----

    /** The request of this sender that has this {@code msg_id}, if it has no answer yet. */
    Optional<Request> unanswered(String sender, JsonNode msgId) {
        return unanswered.stream()
                .filter(each -> each.send.src().equals(sender))
                .filter(each -> !msgId.isMissingNode() && each.msgId.equals(msgId))
                .map(Delivery::request)
                .findFirst();
    }

    /**
     * Finds the request that a reply answers: by {@code in_reply_to}, or else by what has woken the node, or else by
     * the term of a yes. Empty if that leaves none, or several that differ.
     */
    Optional<Delivery> answer(Send send, Reply reply, JsonNode inReplyTo) {
        List<Delivery> open =
                unanswered.stream()
                        .filter(each -> each.send.src().equals(send.dest()))
                        .filter(each -> (each.request instanceof RequestVote) == reply.isVote())
                        .toList();
        List<Delivery> named =
                open.stream()
                        .filter(each ->
                                inReplyTo.isMissingNode() ? hasCaused(each.send, send) : each.msgId.equals(inReplyTo))
                        .toList();
        List<Delivery> fitting = named.isEmpty() && inReplyTo.isMissingNode() ? open : named;
        if (named.size() != 1 && reply.isYes() && reply.term() > 0) { // a restarted node uses its msg_ids again
            fitting = fitting.stream().filter(each -> each.request.term() == reply.term()).toList();
        }
        if (fitting.stream().map(Delivery::request).distinct().limit(2).count() != 1) {
            return Optional.empty();
        }
        Delivery newest = fitting.getLast(); // of equal requests, the oldest binds least, so it is answered last
        unanswered.removeIf(each -> each == newest);
        return Optional.of(fitting.getFirst());
    }

    private static boolean hasCaused(Send request, Send reply) {
        return reply.attribution().owner() instanceof Cause.Arrival(long cause) && request.id() == cause;
    }
}
