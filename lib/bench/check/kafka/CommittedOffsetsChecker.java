package bench.check.kafka;

import static bench.check.kafka.OffsetRequest.COMMIT;
import static bench.check.kafka.OffsetRequest.LIST;

import module java.base;
import bench.check.SafetyChecker;
import bench.check.UnwrittenValueChecker;
import bench.check.Violation;
import bench.check.kafka.Commits.Commit;
import bench.history.Event;
import bench.history.History;
import bench.history.Op;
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
 *
 * <p>This class pairs the clients' requests with their replies, and checks each listing. Until the audit begins, it
 * leaves the search for stale listings to {@link StaleListings}.
 */
public final class CommittedOffsetsChecker implements SafetyChecker {

    public static final String LOST_COMMIT = "lost-commit";

    private static final String UNCOMMITTED_OFFSET = "uncommitted-offset";

    private final Predicate<String> isClient;
    private final Commits commits = new Commits();
    private final StaleListings staleListings = new StaleListings(commits);

    /** By client, the request that is waiting for its reply. */
    private final Map<String, OffsetRequest> awaitingReply = new HashMap<>();

    /** By client, the request that has succeeded, but whose operation has not ended yet. */
    private final Map<String, OffsetRequest> awaitingCompletion = new HashMap<>();

    /** The listings that have an offset which nobody committed. */
    private final List<WrongListing> uncommitted = new ArrayList<>();

    /** By node and key, the acknowledged commit that the latest listing of the audit misses. */
    private final Map<String, Map<String, MissingCommit>> missingByNode = new HashMap<>();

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

    @Override
    public void record(long nanos, Event event) {
        switch (event) {
            case Event.Send send when isClient.test(send.src()) -> onRequest(nanos, send);
            case Event.Send send when awaitingReply.containsKey(send.dest()) -> onReply(nanos, send);
            case Event.Operation(Op op, _, String client) when !op.isInvoke() -> onCompletion(client, op);
            case Event.Fault _ -> hadFault = true;
            case Event.Late _ -> hadLateMessage = true;
            case Event.Lost lost when lost.why() == Event.Loss.LOSS -> hadFault = true;
            default -> {}
        }
    }

    private void onRequest(long nanos, Event.Send send) {
        awaitingReply.remove(send.src()); // a client that sends again has stopped waiting for its last request
        String type = send.header().type();
        if (!type.equals(COMMIT) && !type.equals(LIST)) {
            return;
        }

        OffsetRequest request = new OffsetRequest(send, nanos);
        awaitingReply.put(send.src(), request);
        if (request.type().equals(COMMIT)) {
            commits.add(request);
        }
    }

    private void onReply(long nanos, Event.Send send) {
        String client = send.dest();
        OffsetRequest request = awaitingReply.get(client);
        JsonNode reply = send.body().json();
        // The message may be a late reply to an earlier request of this client.
        if (!reply.path("in_reply_to").equals(request.body.path("msg_id"))) {
            return;
        }
        awaitingReply.remove(client);

        String replyType = reply.path("type").asString("");
        if (request.type().equals(LIST) && replyType.equals(LIST + "_ok")) {
            awaitingCompletion.put(client, request);
            check(new OffsetListing(request, send, reply.path("offsets"), nanos));
        } else if (request.type().equals(COMMIT) && replyType.equals(COMMIT + "_ok")) {
            awaitingCompletion.put(client, request);
            commits.acknowledge(request, nanos);
        }
    }

    /** Links the client's last successful request to the operation that has just ended. */
    private void onCompletion(String client, Op end) {
        OffsetRequest request = awaitingCompletion.remove(client);
        if (request != null) {
            request.complete(end);
        }
    }

    private void check(OffsetListing listing) {
        staleListings.noteFirstListedOffset(listing);
        checkUncommitted(listing);
        if (isAuditing) {
            updateMissingCommits(listing);
        } else if (!hadFault && !hadLateMessage) {
            staleListings.check(listing);
        }
    }

    private void checkUncommitted(OffsetListing listing) {
        for (String key : listing.keys()) {
            if (commits.isUncommitted(key, listing.offsetOf(key))) {
                // The audit's requests belong to no operation, so the proof must name the reply itself.
                List<Object> messages = isAuditing ? List.of(listing.reply()) : List.of();
                uncommitted.add(new WrongListing(listing.request(), listing.describeUncommitted(key), messages));
                return;
            }
        }
    }

    // ---- The audit ----

    /**
     * Counts all further listings as part of the audit, and returns the keys to ask each node for. Skips the audit and
     * returns an empty map if there was a fault, or if the clients' own listings have already failed the run.
     */
    public SortedMap<String, Set<String>> beginAudit() {
        boolean needsAudit = !hadFault && violations().isEmpty();
        SortedMap<String, Set<String>> keysByNode = needsAudit ? commits.acknowledgedKeysByNode() : new TreeMap<>();
        isAuditing = !keysByNode.isEmpty();
        return keysByNode;
    }

    /** Returns, by key, the commits that a node's latest listings in the audit miss. The node may still catch up. */
    public Map<String, MissingCommit> missingCommitsOn(String node) {
        return missingByNode.getOrDefault(node, Map.of());
    }

    /**
     * Replaces what is known about the listed keys on the listing's node. For example, n1 has acknowledged a commit of
     * offset 7, but lists 4. The commit is missing until n1 lists 7.
     */
    private void updateMissingCommits(OffsetListing listing) {
        Map<String, MissingCommit> missing = missingByNode.computeIfAbsent(listing.node(), _ -> new HashMap<>());
        for (String key : listing.keys()) {
            MissingCommit earlier = missing.get(key);
            Optional<MissingCommit> current = missingCommit(listing, key);
            if (current.isEmpty()) {
                missing.remove(key);
            } else if (earlier == null || earlier.listed() != current.get().listed()) {
                // A repeated offset keeps its first listing, so that a trace ends before the audit's retries.
                missing.put(key, current.get());
            }
        }
    }

    /** Returns the commit that a listing misses for this key. An uncommitted offset is reported elsewhere. */
    private Optional<MissingCommit> missingCommit(OffsetListing listing, String key) {
        long offset = listing.offsetOf(key);
        if (commits.isUncommitted(key, offset)) {
            return Optional.empty();
        }
        Optional<Commit> lost = commits.firstLostCommit(listing.node(), key, offset);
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
        Optional<Violation> unsentMessage = UnwrittenValueChecker.unwritten(history, OpRecords::accesses);
        if (unsentMessage.isPresent()) {
            return List.of(unsentMessage.get());
        }

        List<Violation> violations = new ArrayList<>();
        uncommittedViolation().ifPresent(violations::add);
        Optional<Violation> stale = staleListings.violation();
        if (stale.isPresent()) {
            violations.add(stale.get().withPremises(staleListings.operationsToReproduce(history)));
        }
        return List.copyOf(violations);
    }

    /** Returns what is wrong with the listings so far. */
    public List<Violation> violations() {
        List<Violation> violations = new ArrayList<>();
        uncommittedViolation().ifPresent(violations::add);
        staleListings.violation().ifPresent(violations::add);
        return violations;
    }

    private Optional<Violation> uncommittedViolation() {
        if (uncommitted.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(WrongListing.violation(UNCOMMITTED_OFFSET, uncommitted));
    }
}
