package bench.check.kafka;

import static bench.check.kafka.OffsetRequest.COMMIT;
import static bench.check.kafka.OffsetRequest.LIST;

import module java.base;
import bench.base.text.Nouns;
import bench.check.DurabilityChecker;
import bench.check.SafetyChecker;
import bench.check.Violation;
import bench.check.kafka.Commits.Commit;
import bench.history.Event;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Json;
import tools.jackson.databind.JsonNode;

/**
 * Compares <i>listings</i>, the replies to {@code list_committed_offsets}, with what clients have committed. Upstream
 * Maelstrom ignores listings and keeps them out of the history, so this checker reads the messages in the journal.
 *
 * <p>A listing is wrong if it has an offset that nobody committed, or if it is <i>stale</i>: it misses a commit that
 * the node acknowledged long before. The challenge promises little, so much is allowed. A node may know only of the
 * commits that it has acknowledged itself, may show them late, may keep either the highest offset or the last one, and
 * may answer 0 or less for a key that has no commit.
 *
 * <p>Clients list few keys, and none after their last commits. So an <i>audit</i> can follow the test, in which the
 * bench asks each node for all keys until the node has caught up; see {@link #beginAudit}.
 */
public final class CommittedOffsetsChecker implements SafetyChecker {

    public static final String LOST_COMMIT = "lost-commit";

    private static final String UNCOMMITTED_OFFSET = "uncommitted-offset";

    /** How long a node may take to show a commit that it has acknowledged: as long as a client waits for a reply. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A run fails only with this many stale listings. A single one may come from a replica that is far behind. */
    private static final int MIN_STALE_LISTINGS = 3;

    /**
     * How many sends to a key a shrunk run needs to reproduce a commit. The first send may get offset 0, and a listing
     * of 0 counts as no commit.
     */
    private static final int SENDS_PER_COMMIT = 2;

    private final Predicate<String> isClient;
    private final Commits commits = new Commits();

    /** By client, the request that is waiting for its reply. */
    private final Map<String, OffsetRequest> awaitingReply = new HashMap<>();

    /** By client, the request that has succeeded, but whose operation has not ended yet. */
    private final Map<String, OffsetRequest> awaitingCompletion = new HashMap<>();

    private final List<WrongListing> uncommitted = new ArrayList<>();
    private final List<WrongListing> stale = new ArrayList<>();

    /**
     * The listings that decide the verdict on staleness: the first {@link #MIN_STALE_LISTINGS} stale ones, and the
     * first that has an offset. A shrunk run must reproduce them all; see {@link #withPremises}.
     */
    private final List<Comparison> decidingComparisons = new ArrayList<>();

    /** By node and key, the commits that the latest listings of the audit miss. */
    private final Map<String, Map<String, MissingCommit>> missingInAudit = new HashMap<>();

    private int acknowledgedCommits;
    private boolean hasListedAnOffset;
    private boolean isAuditing;

    /**
     * Whether there was a fault. After one, a replica may be behind for any length of time, or may have lost its
     * memory.
     */
    private boolean hadFault;

    /**
     * Whether any message was late. That excuses a stale listing, but not in the audit, which waits for the message.
     */
    private boolean hadLateMessage;

    /** A listing's request, and a commit that the listing shows or misses. */
    private record Comparison(OffsetRequest listRequest, Commit commit) {}

    /**
     * A listing that is stale or has an uncommitted offset, with the sentence that says so.
     *
     * @param messages the messages of the proof that are not part of the listing's operation, such as the missed commit
     */
    private record WrongListing(OffsetRequest request, String sentence, List<Object> messages) {}

    /**
     * A commit that a listing of the audit misses.
     *
     * @param listed     the offset that the node lists instead
     * @param messages   the commit, and the first reply that listed this offset
     * @param operations the poll that made the commit
     */
    public record MissingCommit(long listed, String sentence, List<Object> messages, List<Op> operations) {}

    /**
     * Creates a checker for one run.
     *
     * @param isClient whether a name in the network is that of a client; nodes may forward the same requests
     */
    public CommittedOffsetsChecker(Predicate<String> isClient) {
        this.isClient = isClient;
    }

    // ---- Following the messages ----

    @Override
    public void record(long nanos, Event event) {
        switch (event) {
            case Event.Send send when isClient.test(send.src()) -> noteRequest(nanos, send);
            case Event.Send send when awaitingReply.containsKey(send.dest()) -> noteReply(nanos, send);
            case Event.Operation(Op op, _, String client) when !op.isInvoke() -> noteCompletion(client, op);
            case Event.Fault _ -> hadFault = true;
            case Event.Late _ -> hadLateMessage = true;
            case Event.Lost lost when lost.why() == Event.Loss.LOSS -> hadFault = true;
            default -> {}
        }
    }

    private void noteRequest(long nanos, Event.Send send) {
        awaitingReply.remove(send.src());
        if (!send.body().contains(COMMIT) && !send.body().contains(LIST)) {
            return; // saves parsing all other requests
        }

        OffsetRequest request = new OffsetRequest(send, nanos);
        awaitingReply.put(send.src(), request);
        if (request.type().equals(COMMIT)) {
            commits.add(request);
        }
    }

    private void noteReply(long nanos, Event.Send send) {
        String client = send.dest();
        OffsetRequest request = awaitingReply.get(client);
        JsonNode reply = Json.tree(send.body());
        if (!reply.path("in_reply_to").equals(request.body.path("msg_id"))) {
            return;
        }
        awaitingReply.remove(client);

        String replyType = reply.path("type").asString("");
        if (request.type().equals(COMMIT) && replyType.equals(COMMIT + "_ok")) {
            awaitingCompletion.put(client, request);
            request.acknowledge(nanos);
            acknowledgedCommits++;
        } else if (request.type().equals(LIST) && replyType.equals(LIST + "_ok")) {
            awaitingCompletion.put(client, request);
            check(new OffsetListing(request, send, reply.path("offsets"), nanos));
        }
    }

    private void noteCompletion(String client, Op end) {
        OffsetRequest request = awaitingCompletion.remove(client);
        if (request != null) {
            request.complete(end);
        }
    }

    // ---- Checking a listing ----

    private void check(OffsetListing listing) {
        if (!hasListedAnOffset) {
            noteFirstListedOffset(listing);
        }
        checkUncommitted(listing);
        if (isAuditing) {
            updateMissingInAudit(listing);
        } else if (!hadFault && !hadLateMessage) {
            checkStale(listing);
        }
    }

    private void noteFirstListedOffset(OffsetListing listing) {
        for (String key : listing.keys()) {
            long offset = listing.offsetOf(key);
            if (offset > 0) {
                hasListedAnOffset = true;
                Optional<Commit> shown = commits.of(key, offset).findFirst();
                shown.ifPresent(commit -> decidingComparisons.add(new Comparison(listing.request(), commit)));
                return;
            }
        }
    }

    private void checkUncommitted(OffsetListing listing) {
        for (String key : listing.keys()) {
            if (isUncommitted(key, listing.offsetOf(key))) {
                // The audit's requests belong to no operation, so the proof must name the reply itself.
                List<Object> messages = isAuditing ? List.of(listing.reply()) : List.of();
                uncommitted.add(new WrongListing(listing.request(), listing.describeUncommitted(key), messages));
                return;
            }
        }
    }

    private boolean isUncommitted(String key, long offset) {
        return offset > 0 && commits.of(key, offset).findAny().isEmpty();
    }

    private void checkStale(OffsetListing listing) {
        Optional<Commit> overdue = firstOverdueCommit(listing);
        if (overdue.isEmpty()) {
            return;
        }
        Commit missed = overdue.get();
        List<Object> messages = List.of(missed.request().message);
        stale.add(new WrongListing(listing.request(), listing.describeMissed(missed), messages));
        if (stale.size() <= MIN_STALE_LISTINGS) {
            decidingComparisons.add(new Comparison(listing.request(), missed));
        }
    }

    /** Returns the first commit that a listing misses, although the commit's grace period was over. */
    private Optional<Commit> firstOverdueCommit(OffsetListing listing) {
        long cutoffNanos = listing.request().sentNanos - GRACE_NANOS;
        for (String key : listing.keys()) {
            long offset = listing.offsetOf(key);
            if (isUncommitted(key, offset)) {
                continue;
            }
            Optional<Commit> overdue =
                    commits.superseding(listing.node(), key, offset)
                            .filter(commit -> commit.request().acknowledgedNanos() < cutoffNanos)
                            .findFirst();
            if (overdue.isPresent()) {
                return overdue;
            }
        }
        return Optional.empty();
    }

    // ---- The audit ----

    /**
     * Counts all further listings as part of the audit, and returns the keys to ask each node for. There is no audit,
     * and the result is empty, after a fault, or if the clients' own listings have already failed the run.
     */
    public SortedMap<String, Set<String>> beginAudit() {
        boolean needsAudit = !hadFault && violations().isEmpty();
        SortedMap<String, Set<String>> keysByNode = needsAudit ? commits.acknowledgedKeysByNode() : new TreeMap<>();
        isAuditing = !keysByNode.isEmpty();
        return keysByNode;
    }

    /** Returns, by key, the commits that a node's latest listings in the audit miss. The node may still catch up. */
    public Map<String, MissingCommit> missingOn(String node) {
        return missingInAudit.getOrDefault(node, Map.of());
    }

    private void updateMissingInAudit(OffsetListing listing) {
        Map<String, MissingCommit> missing = missingInAudit.computeIfAbsent(listing.node(), _ -> new HashMap<>());
        for (String key : listing.keys()) {
            MissingCommit earlier = missing.get(key);
            Optional<MissingCommit> current = missingCommit(listing, key);
            if (current.isEmpty()) {
                missing.remove(key);
            } else if (earlier == null || earlier.listed != current.get().listed) {
                // Of equal listings only the first is kept, so that a trace ends before the audit's retries.
                missing.put(key, current.get());
            }
        }
    }

    private Optional<MissingCommit> missingCommit(OffsetListing listing, String key) {
        long offset = listing.offsetOf(key);
        if (isUncommitted(key, offset)) {
            return Optional.empty();
        }
        Optional<Commit> lost = commits.firstLost(listing.node(), key, offset);
        if (lost.isEmpty()) {
            return Optional.empty();
        }
        OffsetRequest commitRequest = lost.get().request();
        String sentence = listing.describeMissed(lost.get());
        List<Object> messages = List.of(commitRequest.message, listing.reply());
        return Optional.of(new MissingCommit(offset, sentence, messages, commitRequest.completion()));
    }

    // ---- The result ----

    /**
     * Returns the violations of a finished run. If a poll returned a message that nobody sent, only that is reported,
     * because it explains any wrong listings too.
     */
    @Override
    public List<Violation> violations(History history, List<Violation> audited) {
        Optional<Violation> unsentMessage = DurabilityChecker.unwritten(history, OpRecords::accesses);
        if (unsentMessage.isPresent()) {
            return List.of(unsentMessage.get());
        }
        return violations().stream().map(violation -> withPremises(violation, history)).toList();
    }

    /** Returns what is wrong with the listings so far. */
    public List<Violation> violations() {
        List<Violation> violations = new ArrayList<>();
        if (!uncommitted.isEmpty()) {
            violations.add(violation(UNCOMMITTED_OFFSET, uncommitted));
        }
        if (stale.size() >= MIN_STALE_LISTINGS) {
            violations.add(hasListedAnOffset ? violation(LOST_COMMIT, stale) : noCommitListed());
        }
        return violations;
    }

    private static Violation violation(String anomaly, List<WrongListing> listings) {
        WrongListing first = listings.getFirst();
        Violation.Others others = new Violation.Others(listings.size() - 1, "listing", List.of());
        return new Violation(anomaly, first.messages, first.request.completion(), _ -> List.of(first.sentence), others);
    }

    private Violation noCommitListed() {
        WrongListing first = stale.getFirst();
        Violation.Proof proof = _ -> List.of(describeNoCommitListed(), first.sentence);
        return new Violation("no-commit-listed", first.messages, first.request.completion(), proof);
    }

    private String describeNoCommitListed() {
        String commitsWere = Nouns.count(acknowledgedCommits, "commit") + (acknowledgedCommits == 1 ? " was" : " were");
        return "%s acknowledged, but %s never returned the offset of one.".formatted(commitsWere, LIST);
    }

    /**
     * Adds the operations that shrinking needs to reproduce stale listings. The proof names only one such listing, but
     * a run with only that one would pass.
     */
    private Violation withPremises(Violation violation, History history) {
        if (violation.anomaly().equals(UNCOMMITTED_OFFSET)) {
            return violation;
        }
        List<Op> premises = new ArrayList<>();
        for (Comparison comparison : decidingComparisons) {
            premises.addAll(operationsBehind(comparison.commit, history));
            premises.addAll(comparison.listRequest.completion());
        }
        return violation.withPremises(List.copyOf(premises));
    }

    /** Returns the operations that reproduce a commit: sends to its key, the client's last assign, and its poll. */
    private static List<Op> operationsBehind(Commit commit, History history) {
        List<Op> operations = new ArrayList<>();
        history.invocations().filter(op -> isSendTo(commit.key(), op)).limit(SENDS_PER_COMMIT).forEach(operations::add);
        for (Op poll : commit.request().completion()) {
            List<Op> assigns = history.invocations().filter(op -> isAssignBefore(poll, op)).toList();
            if (!assigns.isEmpty()) {
                operations.add(assigns.getLast());
            }
            operations.add(poll);
        }
        return operations;
    }

    private static boolean isSendTo(String key, Op op) {
        return op.f().equals("send") && OpRecords.of(op).messages().containsKey(key);
    }

    private static boolean isAssignBefore(Op poll, Op op) {
        return op.f().equals("assign") && op.process() == poll.process() && op.index() < poll.index();
    }
}
