package bench.check.raft;

import module java.base;
import bench.check.raft.RaftMessage.AppendEntries;
import bench.check.raft.RaftMessage.InstallSnapshot;
import bench.check.raft.RaftMessage.Reply;
import bench.history.Event.Send;
import bench.history.Op;
import tools.jackson.databind.JsonNode;

/**
 * Checks Raft's rules for log replication: what a leader may send and commit, and what a follower may accept and
 * refuse. Violations are reported to {@link Breaches}.
 */
final class Replication {

    private final int clusterSize;
    private final Logs logs;
    private final Bootstrap bootstrap;
    private final IndexBaseDetector indexBase;
    private final Breaches breaches;
    private final LogMatching logMatching;

    /** By number, the terms in which some node has sent an {@code append_entries}. */
    private final Map<Long, Term> terms = new HashMap<>();

    /** By index, the first commit that a leader has announced. */
    private final Map<Long, Commit> commits = new HashMap<>();

    /** The highest index that any leader so far could commit. A later leader may commit up to there too. */
    private long highestCommittable;

    /** A committed entry, the term of the leader that committed it, and the message that announced the commit. */
    private record Commit(Position entry, long leaderTerm, Send send) {}

    Replication(int clusterSize, Logs logs, Bootstrap bootstrap, IndexBaseDetector indexBase, Breaches breaches) {
        this.clusterSize = clusterSize;
        this.logs = logs;
        this.bootstrap = bootstrap;
        this.indexBase = indexBase;
        this.breaches = breaches;
        this.logMatching = new LogMatching(logs, breaches);
    }

    boolean hasSeenLeader() {
        return !terms.isEmpty();
    }

    /** Returns the term with this number, or empty if no node has sent an {@code append_entries} in it yet. */
    Optional<Term> term(long number) {
        return Optional.ofNullable(terms.get(number));
    }

    /** Returns the client operations that probably caused the last entry of each of a log's latest terms. */
    Stream<Op> operationsBehind(Position logEnd) {
        return logMatching.operationsBehind(logEnd);
    }

    // ---- Leaders ----

    /** Checks the entries and the commit index that a leader sends. {@code entriesJson} is the request's array. */
    void checkAppendEntries(Send send, AppendEntries request, JsonNode entriesJson) {
        Term term = terms.computeIfAbsent(request.term(), number -> new Term(number, send, clusterSize));

        Position previous = request.previous();
        noteNamedEntry(term, previous);
        checkLeaderCompleteness(term, send, previous);
        for (int i = 0; i < request.entries().size(); i++) {
            Position position = request.entries().get(i);
            logMatching.check(send, position, previous, entriesJson.path(i));
            noteNamedEntry(term, position);
            checkLeaderCompleteness(term, send, position);
            previous = position;
        }

        if (request.leaderCommit() > term.leaderCommit()) {
            noteCommit(term, send, request.leaderCommit());
            checkCommitment(term, send, request.leaderCommit());
        }
        indexBase.noteLeaderCommit(request.leaderCommit(), logs.baseIndex(), highestCommittable);
    }

    /**
     * Returns the acknowledgements, by follower, on whose unconfirmed part the commit index of this request depends.
     * There are none if anything else may justify that index: an earlier leader, or a reply that was not understood.
     */
    Map<String, Term.Ack> unconfirmedAcksBehind(AppendEntries request) {
        Term term = terms.get(request.term());
        long index = request.leaderCommit();
        Map<String, Term.Ack> needed = term.unconfirmedAcksNeededFor(index);
        if (needed.isEmpty() || breaches.suspensionReason(RaftRule.COMMITMENT).isPresent()) {
            return Map.of();
        }
        return mayBeInherited(term, index) ? Map.of() : needed;
    }

    /** Whether this index was committed from the start, or the leader of another term could commit it. */
    private boolean mayBeInherited(Term term, long index) {
        if (index <= committedFromStart()) {
            return true;
        }
        return terms.values().stream().anyMatch(other -> other != term && index <= other.highestCommittableIndex());
    }

    private long committedFromStart() {
        return Math.max(logs.baseIndex(), bootstrap.lastIndex());
    }

    private void noteNamedEntry(Term term, Position position) {
        term.noteEntry(position);
        logs.notePosition(position);
    }

    /**
     * Checks that a leader has no other entry in the place of a committed one. Leaders of terms before the commit are
     * exempt: a deposed leader may still name entries that its successor has replaced.
     */
    private void checkLeaderCompleteness(Term term, Send send, Position position) {
        Commit commit = commits.get(position.index());
        if (commit == null) {
            return;
        }
        boolean hasOtherEntry = commit.entry.term() != position.term();
        boolean isDeposed = term.number < commit.leaderTerm;
        if (hasOtherEntry && !isDeposed) {
            String claim =
                    "%s leads term %d with %s, but %s has committed %s."
                            .formatted(send.src(), term.number, position, commit.send.src(), commit.entry);
            breaches.add(RaftRule.LEADER_COMPLETENESS, send, List.of(commit.send), claim);
        }
    }

    private void noteCommit(Term term, Send send, long index) {
        for (Position entry : term.uncommittedUpTo(index)) {
            commits.putIfAbsent(entry.index(), new Commit(entry, term.number, send));
        }
        term.noteLeaderCommit(index);
    }

    /**
     * Checks that a leader commits no more than it, or any earlier leader, was allowed to commit. For example:
     *
     * <ol>
     * <li>n1 acknowledges entry 2 to n0, the leader of term 1. n0 could now commit it.
     * <li>n1 wins term 2, and announces commit index 2 before any reply. That is allowed: n0 may have told it.
     * <li>Commit index 3 would need an entry of term 2 on a majority.
     * </ol>
     */
    private void checkCommitment(Term term, Send send, long index) {
        long allowedIndex = Math.max(highestCommittable, committedFromStart());
        if (index > allowedIndex) {
            List<Send> evidence = term.acks().values().stream().flatMap(ack -> ack.evidence().stream()).toList();
            String claim = describeEarlyCommit(term, send.src(), index, allowedIndex);
            breaches.add(RaftRule.COMMITMENT, send, evidence, claim);
        }
    }

    private String describeEarlyCommit(Term term, String leader, long index, long allowedIndex) {
        Optional<Position> entry = term.entryAt(index);
        boolean isOnMajority = term.highestIndexOnMajority() >= index;
        String committed = entry.map(Position::toString).orElse("index " + index);
        String reason = isOnMajority ? "no entry of its own term is on a majority" : "no majority has acknowledged it";

        List<String> lines = new ArrayList<>();
        lines.add("%s commits %s in term %d, although %s.".formatted(leader, committed, term.number, reason));
        lines.add(describeAcks(term));
        if (index == allowedIndex + 1 && indexBase.mayLeaderCommitBeLength(entry.isPresent())) {
            lines.add("Is leader_commit a length? It must count like prev_log_index.");
        }
        if (!isOnMajority) {
            lines.add(adviceOnEarlyCommit(term, index));
        }
        return String.join("\n", lines);
    }

    /**
     * Returns advice for a commit without a majority. A leader that commits after a reply may have taken that reply for
     * more than it confirms. A leader that commits an entry before it sends it, or right afterwards, has not waited.
     */
    private static String adviceOnEarlyCommit(Term term, long index) {
        if (term.hasAckSinceSending(index)) {
            return "Does matchIndex come from the request? A reply to an older request confirms no newer entry.";
        }
        return "A leader must send an entry, wait for a majority to acknowledge it, and only then commit it.";
    }

    private static String describeAcks(Term term) {
        if (term.acks().isEmpty()) {
            return "No acknowledgement of this term has reached it.";
        }
        StringJoiner acks = new StringJoiner(", ");
        term.acks().forEach((follower, ack) -> acks.add(follower + " up to index " + ack.index()));
        return "Acknowledgements of this term that have reached it: " + acks + ".";
    }

    /** Counts the delivery of a snapshot as its acknowledgement, because the reply to a snapshot has no fixed form. */
    void noteSnapshotArrival(String follower, Send send, InstallSnapshot snapshot) {
        term(snapshot.term()).ifPresent(term -> term.noteEntry(snapshot.end()));
        noteAckArrival(snapshot.term(), follower, new Term.Ack(snapshot, snapshot.end().index(), List.of(send)));
    }

    /** Notes that an acknowledgement has reached the leader of a term, who may now be allowed to commit more. */
    void noteAckArrival(long termNumber, String follower, Term.Ack ack) {
        Term term = terms.get(termNumber);
        if (term != null) {
            term.noteAck(follower, ack);
            highestCommittable = Math.max(highestCommittable, term.highestCommittableIndex());
        }
    }

    // ---- Followers ----

    /**
     * Checks that a follower accepts entries only if it can have the entry before them, and updates the follower's log.
     */
    void checkAcceptance(Server follower, Send reply, Delivery delivery) {
        checkDeposedLeader(follower, reply, delivery);
        follower.noteAcknowledgement(delivery, reply);
        if (delivery.request() instanceof AppendEntries request && !mayHave(follower, request.previous())) {
            String claim =
                    "%s accepts a request that continues after %s, which it has never received."
                            .formatted(follower.id, request.previous());
            breaches.add(RaftRule.CONSISTENCY_CHECK, reply, List.of(delivery.send()), claim);
        } else {
            follower.adoptEntries(delivery.request());
        }
    }

    /**
     * Checks that a restarted follower does not let an earlier leader replace entries that it has acknowledged to a
     * later one. Without a restart, the follower's {@link Promises} forbid that already.
     */
    private void checkDeposedLeader(Server follower, Send reply, Delivery delivery) {
        AcknowledgedPrefix written = follower.writtenPrefix();
        if (!(delivery.request() instanceof AppendEntries request)
                || request.term() >= written.leaderTerm()
                || !follower.wasKilledSince(written.evidence())) {
            return;
        }
        Optional<Position> replaced = written.firstReplacedBy(request, logs);
        if (replaced.isPresent()) {
            String claim =
                    "%s lets %s, the leader of term %d, replace %s, which it has acknowledged in term %d."
                            .formatted(follower.id, reply.dest(), request.term(), replaced.get(), written.leaderTerm());
            claim += follower.describeRestartSince(written.evidence());
            breaches.add(RaftRule.STALE_TERMS, reply, Breaches.concat(written.evidence(), delivery.send()), claim);
        }
    }

    private boolean mayHave(Server follower, Position entry) {
        return bootstrap.includes(entry) || follower.possibleEntries.mayHave(entry);
    }

    /**
     * Checks that a follower's refusal does not reveal that it has lost an entry which it had acknowledged, and updates
     * the follower's log.
     */
    void checkRefusal(Server follower, Send send, Reply refusal, Delivery delivery) {
        AcknowledgedPrefix prefix = delivery.acknowledgedPrefix();
        if (delivery.request() instanceof AppendEntries request && showsLostEntry(follower, prefix, request, refusal)) {
            Position lost = request.previous();
            List<Send> evidence = Breaches.concat(prefix.evidence(), delivery.send());
            String claim = describeLostEntry(follower, lost, send.dest(), prefix);
            breaches.add(RaftRule.PERSISTENT_LOG, send, evidence, claim);
            follower.truncateLogAfter(logs.positionAt(prefix.position(), lost.index() - 1));
        }
        follower.noteRefusal(delivery.request());
    }

    /**
     * Whether a refusal has no other explanation than that the follower has lost an entry. For example:
     *
     * <ol>
     * <li>n1 acknowledges entries 1 and 2 to n0, the leader of term 1.
     * <li>n0 sends a heartbeat of term 1 that continues after entry 2.
     * <li>n1 refuses it, and names term 1. So n1 has not rejected the leader, but lacks entry 2.
     * </ol>
     *
     * @param prefix what the follower had acknowledged when the request arrived
     */
    private static boolean showsLostEntry(
            Server follower, AcknowledgedPrefix prefix, AppendEntries request, Reply refusal) {
        Position previous = request.previous();
        if (refusal.term() != request.term()) {
            return false; // the follower may reject the leader, rather than the entries
        }
        if (request.term() != prefix.leaderTerm()) {
            return false; // another leader may have other entries than those that were acknowledged
        }
        if (!previous.isEntry() || previous.index() > prefix.position().index()) {
            return false; // the follower has not acknowledged that entry
        }
        if (follower.possibleEntries.mayHaveCompacted(previous.index())) {
            return false; // the entry may be in a snapshot by now
        }
        boolean mayHaveTruncatedSince = follower.guaranteedPrefix().position().compareTo(prefix.position()) < 0;
        return !mayHaveTruncatedSince;
    }

    private static String describeLostEntry(Server follower, Position lost, String leader, AcknowledgedPrefix prefix) {
        String claim = "%s no longer has %s, which it has acknowledged to %s.".formatted(follower.id, lost, leader);
        claim += follower.describeRestartSince(prefix.evidence());
        if (prefix.lateRequest().isPresent()) {
            claim += " A late request with fewer entries has come since, but only a conflict may truncate a log.";
        }
        return claim;
    }
}
