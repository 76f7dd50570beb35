package bench.check.raft;

import module java.base;
import bench.check.raft.RaftMessage.AppendEntries;
import bench.check.raft.RaftMessage.InstallSnapshot;
import bench.check.raft.RaftMessage.Reply;
import bench.check.raft.Server.Delivery;
import bench.history.Event.Send;
import bench.history.Op;
import tools.jackson.databind.JsonNode;

/** Checks the rules of logs: what a leader may send and commit, and what a follower may accept and refuse. */
final class Replication {

    private final int clusterSize;
    private final Logs logs;
    private final Breaches breaches;
    private final Map<Long, Term> terms = new HashMap<>();
    private final Map<Position, Entry> entries = new HashMap<>();

    /** By index, as a leader has announced it. */
    private final Map<Long, Commit> commits = new HashMap<>();

    private final IndexBaseDetector indexBase;

    /** The highest index that any leader so far could commit. A later one may inherit it without hearing of it. */
    private long committable;

    private record Entry(JsonNode json, long termBefore, Send send, List<Op> lastOperation) {}

    private record Commit(long entryTerm, long leaderTerm, Send send) {}

    Replication(int clusterSize, Logs logs, IndexBaseDetector indexBase, Breaches breaches) {
        this.clusterSize = clusterSize;
        this.logs = logs;
        this.indexBase = indexBase;
        this.breaches = breaches;
    }

    boolean hasSeenLeader() {
        return !terms.isEmpty();
    }

    /** Empty until a node has sent an {@code append_entries} in it. */
    Optional<Term> term(long number) {
        return Optional.ofNullable(terms.get(number));
    }

    /** The requests of clients that the last entries of a log's last two terms have followed. */
    Stream<Op> operationsBehind(Position last) {
        return logs.endsOfTerms(last).stream()
                .limit(2)
                .map(entries::get)
                .filter(Objects::nonNull)
                .flatMap(entry -> entry.lastOperation.stream());
    }

    // ---- Leaders ----

    /** @param json the entries of the request */
    void append(Send send, AppendEntries request, JsonNode json) {
        Term term = terms.computeIfAbsent(request.term(), number -> new Term(number, send));
        Position before = request.previous();
        checkCompleteness(term, send, before);
        for (int i = 0; i < request.entries().size(); i++) {
            Position position = request.entries().get(i);
            checkMatching(position, before, new Entry(json.path(i), before.term(), send, breaches.lastOperation()));
            checkCompleteness(term, send, position);
            before = position;
        }
        if (request.leaderCommit() > term.leaderCommit()) {
            checkCommit(term, send, request.leaderCommit());
        }
        indexBase.noteLeaderCommit(request.leaderCommit(), logs.baseIndex(), committable);
    }

    private void checkMatching(Position position, Position before, Entry entry) {
        Entry first = entries.putIfAbsent(position, entry);
        if (first == null) {
            logs.noteBeginning(position.term(), before);
            return;
        }
        boolean hasSamePast = first.termBefore == entry.termBefore;
        boolean hasSameContents = first.json.equals((a, b) -> isSameValue(a, b) ? 0 : 1, entry.json);
        if (!hasSamePast || !hasSameContents) {
            String leader = entry.send.src();
            breaches.add(
                    RaftRule.LOG_MATCHING,
                    entry.send,
                    List.of(first.send),
                    "%s sends %s %s than %s has sent before."
                            .formatted(
                                    leader,
                                    position,
                                    hasSamePast ? "with other contents" : "after another entry",
                                    first.send.src().equals(leader) ? "it" : first.send.src()));
        }
    }

    /** One language writes 1.0 where another has read 1. */
    private static boolean isSameValue(JsonNode a, JsonNode b) {
        boolean differInForm = a.isNumber() && b.isNumber() && a.isIntegralNumber() != b.isIntegralNumber();
        return differInForm ? a.doubleValue() == b.doubleValue() : a.equals(b);
    }

    /** A deposed leader may still name entries that a later one has replaced. */
    private void checkCompleteness(Term term, Send send, Position position) {
        term.noteEntry(position);
        logs.notePosition(position);
        Commit commit = commits.get(position.index());
        if (commit == null) {
            return;
        }
        boolean hasOtherEntry = commit.entryTerm != position.term();
        boolean leadsSinceCommit = term.number >= commit.leaderTerm;
        if (hasOtherEntry && leadsSinceCommit) {
            breaches.add(
                    RaftRule.LEADER_COMPLETENESS,
                    send,
                    List.of(commit.send),
                    "%s leads term %d with %s, but %s has committed %s."
                            .formatted(
                                    send.src(),
                                    term.number,
                                    position,
                                    commit.send.src(),
                                    new Position(commit.entryTerm, position.index())));
        }
    }

    /**
     * A leader may commit whatever any leader so far could have committed.
     *
     * <ol>
     * <li>n1 acknowledges entry 2 to n0, the leader of term 1. n0 could now commit it.
     * <li>n1 wins term 2, and announces commit index 2 before any reply. That is lawful: it may have heard it from n0.
     * <li>Commit index 3 would need an entry of term 2 on a majority.
     * </ol>
     */
    private void checkCommit(Term term, Send send, long index) {
        term.commit(index)
                .forEach(entry -> commits.putIfAbsent(entry.index(), new Commit(entry.term(), term.number, send)));
        long allowed = Math.max(committable, logs.baseIndex());
        if (index <= allowed) {
            return;
        }
        boolean isOnMajority = term.indexOn(clusterSize / 2 + 1) >= index;
        List<String> lines = new ArrayList<>();
        lines.add(
                "%s commits %s in term %d, although %s."
                        .formatted(
                                send.src(),
                                term.entryAt(index).map(Position::toString).orElse("index " + index),
                                term.number,
                                isOnMajority
                                        ? "no entry of its own term is on a majority"
                                        : "no majority has acknowledged it"));
        lines.add(describeAcks(term));
        if (index == allowed + 1 && indexBase.mayCommitByLength(term.entryAt(index).isPresent())) {
            lines.add("Is leader_commit a length? It must count like prev_log_index.");
        }
        if (!isOnMajority) {
            lines.add(adviceOnEarlyCommit(term, index));
        }
        breaches.add(
                RaftRule.COMMITMENT,
                send,
                term.acks().values().stream().flatMap(ack -> ack.evidence().stream()).toList(),
                String.join("\n", lines));
    }

    /**
     * A leader that commits after a reply may have taken that reply for more than it confirms. One that commits an
     * entry before it sends it, or right afterwards, has not waited at all.
     */
    private static String adviceOnEarlyCommit(Term term, long index) {
        if (term.hasAckSinceSending(index)) {
            return "Does matchIndex come from the request? A reply to an older request confirms no newer entry.";
        }
        return "A leader must send an entry, wait for a majority to acknowledge it, and only then commit it.";
    }

    private static String describeAcks(Term term) {
        StringJoiner acks =
                new StringJoiner(", ", "Acknowledgements of this term that have reached it: ", ".")
                        .setEmptyValue("No acknowledgement of this term has reached it.");
        term.acks().forEach((follower, ack) -> acks.add(follower + " up to index " + ack.index()));
        return acks.toString();
    }

    /** The answer to a snapshot has no fixed form, so its delivery counts as its acknowledgement. */
    void install(String follower, Send send, InstallSnapshot snapshot) {
        term(snapshot.term()).ifPresent(term -> term.noteEntry(snapshot.end()));
        count(snapshot.term(), follower, new Term.Ack(snapshot.end().index(), List.of(send)));
    }

    /** An acknowledgement has reached the leader of this term. */
    void count(long number, String follower, Term.Ack ack) {
        term(number)
                .ifPresent(term -> {
                    term.acknowledge(follower, ack);
                    committable = Math.max(committable, term.committable(clusterSize));
                });
    }

    // ---- Followers ----

    void accept(Server follower, Send send, Delivery asked) {
        follower.acknowledge(asked, send);
        if (asked.request() instanceof AppendEntries(_, Position previous, _, _) && !follower.mayHave(previous)) {
            breaches.add(
                    RaftRule.CONSISTENCY_CHECK,
                    send,
                    List.of(asked.send()),
                    "%s accepts a request that continues after %s, which it has never received."
                            .formatted(follower.id, previous));
        } else {
            follower.follow(asked.request());
        }
    }

    void refuse(Server follower, Send send, Reply reply, Delivery asked) {
        AcknowledgedPrefix acknowledgedPrefix = asked.acknowledgedPrefix();
        if (asked.request() instanceof AppendEntries request
                && showsLostEntry(follower, acknowledgedPrefix, request, reply)) {
            String lateRequest =
                    acknowledgedPrefix.lateRequest().isEmpty()
                            ? ""
                            : " A late request with fewer entries has come since, but only a conflict may truncate a log.";
            breaches.add(
                    RaftRule.PERSISTENT_LOG,
                    send,
                    Breaches.concat(acknowledgedPrefix.evidence(), asked.send()),
                    "%s no longer has %s, which it has acknowledged to %s.%s%s"
                            .formatted(
                                    follower.id,
                                    request.previous(),
                                    send.dest(),
                                    follower.restartSince(acknowledgedPrefix.evidence()),
                                    lateRequest));
            follower.forgetAfter(logs.at(acknowledgedPrefix.position(), request.previous().index() - 1));
        }
        follower.refuse(asked.request());
    }

    /**
     * Whether a refusal has no other explanation than that the follower has lost an entry.
     *
     * <ol>
     * <li>n1 acknowledges entries 1 and 2 to n0, the leader of term 1.
     * <li>n0 sends a heartbeat of term 1 that continues after entry 2.
     * <li>n1 refuses it, and names term 1. So it has not refused the leader, but lacks entry 2.
     * </ol>
     *
     * @param acknowledgedPrefix the follower's when the request arrived
     */
    private static boolean showsLostEntry(
            Server follower, AcknowledgedPrefix acknowledgedPrefix, AppendEntries request, Reply refusal) {
        Position previous = request.previous();
        boolean acceptsTerm = refusal.term() == request.term();
        boolean isFromSameLeader = request.term() == acknowledgedPrefix.leaderTerm();
        boolean wasAcknowledged = previous.isEntry() && previous.index() <= acknowledgedPrefix.position().index();
        boolean mayBeCompacted = follower.mayHaveCompacted(previous.index());
        boolean mayBeReplaced = follower.owed().position().compareTo(acknowledgedPrefix.position()) < 0;
        return acceptsTerm && isFromSameLeader && wasAcknowledged && !mayBeCompacted && !mayBeReplaced;
    }
}
