package bench.check.kafka;

import module java.base;
import bench.check.DurabilityChecker;
import bench.check.SafetyChecker;
import bench.check.Violation;
import bench.history.Event;
import bench.history.History;
import bench.history.Op;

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
 * <p>{@link OffsetRequestTracker} finds the listings among the messages. This class checks them for uncommitted
 * offsets, and passes them on to {@link StaleListings} or, after the test, to the {@link CommitAudit}.
 */
public final class CommittedOffsetsChecker implements SafetyChecker {

    public static final String LOST_COMMIT = "lost-commit";

    private static final String UNCOMMITTED_OFFSET = "uncommitted-offset";

    private final Commits commits = new Commits();
    private final OffsetRequestTracker tracker;
    private final StaleListings staleListings = new StaleListings(commits);
    private final CommitAudit audit = new CommitAudit(commits);

    /** The listings that have an offset which nobody committed. */
    private final List<WrongListing> uncommitted = new ArrayList<>();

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
        this.tracker = new OffsetRequestTracker(isClient, commits);
    }

    @Override
    public void record(long nanos, Event event) {
        switch (event) {
            case Event.Send send -> {
                Optional<OffsetListing> listing = tracker.onSend(nanos, send);
                if (listing.isPresent()) {
                    check(listing.get());
                }
            }
            case Event.Operation(Op op, _, String client) when !op.isInvoke() -> tracker.onCompletion(client, op);
            case Event.Fault _ -> hadFault = true;
            case Event.Late _ -> hadLateMessage = true;
            case Event.Lost lost when lost.why() == Event.Loss.LOSS -> hadFault = true;
            default -> {}
        }
    }

    private void check(OffsetListing listing) {
        staleListings.noteFirstListedOffset(listing);
        checkUncommitted(listing);
        if (isAuditing) {
            audit.update(listing);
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
        return audit.missingCommitsOn(node);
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
