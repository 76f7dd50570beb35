package bench.check.kafka;

import static bench.check.kafka.OffsetRequest.LIST;

import module java.base;
import bench.base.text.Nouns;
import bench.check.Violation;
import bench.check.kafka.Commits.Commit;
import bench.history.History;
import bench.history.Op;

/**
 * Finds replies to {@code list_committed_offsets} (<i>listings</i>) that miss a commit which their node acknowledged
 * long before. For example, n1 acknowledges a commit of offset 7 at 2 s, and still lists offset 4 at 10 s.
 */
final class StaleListings {

    /** How long a node may take to show a commit that it has acknowledged: as long as a client waits for a reply. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A run fails only with this many stale listings. A single one may come from a replica that is far behind. */
    private static final int MIN_STALE_LISTINGS = 3;

    /**
     * How many sends to a key a shrunk run needs to reproduce a commit. The first send may get offset 0, and a listing
     * of 0 counts as no commit.
     */
    private static final int SENDS_PER_COMMIT = 2;

    private final Commits commits;
    private final List<WrongListing> stale = new ArrayList<>();

    /**
     * The listings that decide the verdict: the first {@link #MIN_STALE_LISTINGS} stale ones, and the first that has an
     * offset. A shrunk run must reproduce them all; see {@link #operationsToReproduce}.
     */
    private final List<Comparison> decidingComparisons = new ArrayList<>();

    /** Whether any listing has had an offset above 0. If none ever does, the nodes do not keep commits at all. */
    private boolean hasListedAnOffset;

    /** A listing's request, and a commit that the listing shows or misses. */
    private record Comparison(OffsetRequest listRequest, Commit commit) {}

    StaleListings(Commits commits) {
        this.commits = commits;
    }

    /**
     * Remembers this listing if it is the first to have an offset above 0. Unlike {@link #check}, this must be called
     * for every listing, also after a fault and during the audit.
     */
    void noteFirstListedOffset(OffsetListing listing) {
        if (hasListedAnOffset) {
            return;
        }
        for (String key : listing.keys()) {
            long offset = listing.offsetOf(key);
            if (offset > 0) {
                hasListedAnOffset = true;
                Optional<Commit> shown = commits.commitsOf(key, offset).findFirst();
                shown.ifPresent(commit -> decidingComparisons.add(new Comparison(listing.request(), commit)));
                return;
            }
        }
    }

    /** Records the listing as stale if it misses a commit whose grace period was over. */
    void check(OffsetListing listing) {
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
            if (commits.isUncommitted(key, offset)) {
                continue;
            }
            Optional<Commit> overdue =
                    commits.supersedingCommits(listing.node(), key, offset)
                            .filter(commit -> commit.request().acknowledgedNanos() < cutoffNanos)
                            .findFirst();
            if (overdue.isPresent()) {
                return overdue;
            }
        }
        return Optional.empty();
    }

    /** Returns a violation if enough listings were stale. */
    Optional<Violation> violation() {
        if (stale.size() < MIN_STALE_LISTINGS) {
            return Optional.empty();
        }
        if (hasListedAnOffset) {
            return Optional.of(WrongListing.violation(CommittedOffsetsChecker.LOST_COMMIT, stale));
        }
        WrongListing first = stale.getFirst();
        Violation.Proof proof = _ -> List.of(describeNoCommitListed(), first.sentence());
        return Optional.of(new Violation("no-commit-listed", first.messages(), first.request().completion(), proof));
    }

    private String describeNoCommitListed() {
        int acknowledged = commits.acknowledgedRequests();
        String commitsWere = Nouns.count(acknowledged, "commit") + (acknowledged == 1 ? " was" : " were");
        return "%s acknowledged, but %s never returned the offset of one.".formatted(commitsWere, LIST);
    }

    /**
     * Returns the operations that shrinking must keep to reproduce the {@link #violation}. Its proof names only one
     * stale listing, but a run with only that one would pass.
     */
    List<Op> operationsToReproduce(History history) {
        List<Op> premises = new ArrayList<>();
        for (Comparison comparison : decidingComparisons) {
            premises.addAll(operationsBehind(comparison.commit, history));
            premises.addAll(comparison.listRequest.completion());
        }
        return List.copyOf(premises);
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
