package bench.check.liveness;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.check.KeyAccess;
import bench.check.Phrases;
import bench.check.Violation;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;

/**
 * Finds nodes that keep failing requests although no fault hinders them. Upstream Maelstrom asks only that each kind of
 * operation succeeds once in the whole cluster.
 *
 * <p>The checker first sets aside the requests that a fault or an election excuses. In the rest it looks for three
 * things: a node that fails one kind of request too often, a node that stops serving until the end of the run (an
 * <i>outage</i>), and a failed final read. A request is <i>silent</i> if the client timed out without any reply.
 */
public final class LivenessChecker {

    public static final String NO_ANSWERS = "no-answers";
    public static final String FAILED_REQUESTS = "failed-requests";

    /** How long nodes may take to recover or to elect a leader: as long as Maelstrom waits before its final reads. */
    public static final long RECOVERY_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The shortest outage. A node that serves nothing for as long as a client waits for a reply is not just busy. */
    static final long OUTAGE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Errors are too frequent once they reach this share of the requests, plus {@link #ERROR_MARGIN}. */
    private static final double ERROR_SHARE = 0.1;

    /** This many extra errors keep chance from failing a short run. */
    private static final int ERROR_MARGIN = 5;

    /**
     * The share of its requests that a node must serve even if they conflict. That is little to ask: of six clients
     * whose requests always conflict, one still wins.
     */
    private static final double MIN_SERVED_SHARE = 0.05;

    /**
     * Failures are <i>sustained</i> if there are this many, and they span at least {@link #OUTAGE_NANOS}. That is far
     * more than conflicts between clients cause.
     */
    private static final int MIN_SUSTAINED_FAILURES = 30;

    /** How many silent requests make an outage. A single timeout may be a stall of the machine, but two are not. */
    private static final int MIN_TIMEOUTS = 2;

    /**
     * How many reads in a row must fail before an error in a final read counts in a randomized run. A search has
     * thousands of final reads, so a rare error hits some of them, but not this many in a row.
     */
    private static final int MIN_FAILED_READS = 3;

    private final Coordination coordination;
    private final boolean hasRecoveryPhase;
    private final List<FaultPeriod> faults;
    private final List<Attempt> attempts;

    /** The attempts, served or not, that neither a fault nor an election excuses. */
    private final List<Attempt> unexcused;

    /**
     * Creates a checker for one finished run.
     *
     * @param nodeOf           returns the node that an operation was sent to
     * @param isAnswer         whether an operation has ended with an error that is an answer
     * @param hasRecoveryPhase whether the run ended by repeating its failed requests after all faults. That phase shows
     *                         reliably what is stuck for ever, so this checker need not guess
     */
    public LivenessChecker(
            History history,
            Function<Op, String> nodeOf,
            Predicate<Op> isAnswer,
            Coordination coordination,
            boolean hasRecoveryPhase) {
        this.hasRecoveryPhase = hasRecoveryPhase;
        this.coordination = coordination;
        this.faults = FaultPeriod.allIn(history);
        this.attempts = Attempt.allIn(history, nodeOf, isAnswer);
        this.unexcused = findUnexcused(history);
    }

    /**
     * Returns the earliest case of a node that keeps failing one kind of request, or else a failed final read.
     *
     * @param isStressed whether this is one of the many runs of a search, whose clients send requests in bursts
     */
    public Optional<Violation> violation(boolean isStressed) {
        List<Violation> violations = new ArrayList<>();
        for (List<Attempt> group : unexcusedByNodeAndKind()) {
            findFrequentFailures(group, isStressed).or(() -> findOutage(group)).ifPresent(violations::add);
        }
        if (violations.isEmpty()) {
            return findFailedFinalRead(isStressed);
        }
        return violations.stream().min(Comparator.comparingInt(violation -> violation.operations().getFirst().index()));
    }

    /** Whether an error is a node's deliberate answer that it cannot serve a request just now. */
    public static boolean isRefusal(OpError error) {
        return error instanceof OpError.Reply && Attempt.isTimeoutOrRefusal(error);
    }

    /** Whether a node has stopped serving one kind of request, and has not begun again by the end of the run. */
    public boolean findsOutage() {
        return unexcusedByNodeAndKind().stream().anyMatch(group -> findOutage(group).isPresent());
    }

    private Collection<List<Attempt>> unexcusedByNodeAndKind() {
        return Attempt.groupBy(unexcused, attempt -> List.of(attempt.node(), attempt.kind()));
    }

    /** Returns the failures that are too rare for a {@link #violation}, but point to a bug. */
    public List<Violation> findWarnings(KeyAccess.Reader accesses) {
        List<Attempt> unintendedErrors =
                attempts.stream().filter(attempt -> attempt.isUnintendedError() && !overlapsFault(attempt)).toList();
        List<Violation> warnings = new ArrayList<>(RareFailures.errorReplyWarnings(unintendedErrors));

        findUnansweredRequests().ifPresent(warnings::add);
        if (!hasRecoveryPhase) {
            RareFailures.findStuckKey(accesses, unexcused).ifPresent(warnings::add);
        }
        return warnings;
    }

    /** Finds that requests have timed out without an excuse, however few they are. */
    public Optional<Violation> findUnansweredRequests() {
        List<Attempt> silent = unexcused.stream().filter(Attempt::isTimedOut).toList();
        if (silent.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(violationFrom(silent.getFirst(), Nouns.count(silent.size(), "request") + " got no answer."));
    }

    private boolean overlapsFault(Attempt attempt) {
        return faults.stream().anyMatch(fault -> fault.overlaps(attempt.begin().time(), attempt.end().time()));
    }

    // ---- excuses ----

    /**
     * Returns the attempts, served or not, that have no excuse. A correct node may fail a request if a fault hindered
     * it. Where nodes elect a leader, it may also fail one during the first election, or refuse one as a follower.
     */
    private List<Attempt> findUnexcused(History history) {
        List<Attempt> unhindered = attempts.stream().filter(attempt -> !isHinderedByFault(attempt)).toList();
        if (coordination != Coordination.CONSENSUS || unhindered.isEmpty()) {
            return unhindered;
        }
        Map<String, Map<String, Long>> lastServedNanos = lastServedNanos();
        long firstElectionEndNanos = history.ops().getFirst().time() + RECOVERY_NANOS;
        return unhindered.stream()
                .filter(attempt -> attempt.begin().time() >= firstElectionEndNanos)
                .filter(attempt -> !isRefusalOfFollower(attempt, lastServedNanos))
                .toList();
    }

    private boolean isHinderedByFault(Attempt attempt) {
        return faults.stream().anyMatch(fault -> fault.hinders(attempt.begin(), attempt.end()));
    }

    /** Returns, by kind of request and then by node, when the node last served such a request. */
    private Map<String, Map<String, Long>> lastServedNanos() {
        Map<String, Map<String, Long>> byKind = new HashMap<>();
        for (Attempt attempt : attempts) {
            if (attempt.isServed()) {
                Map<String, Long> byNode = byKind.computeIfAbsent(attempt.kind(), _ -> new HashMap<>());
                byNode.put(attempt.node(), attempt.end().time());
            }
        }
        return byKind;
    }

    /** Whether the node was unavailable, but another node served this kind of request shortly before, or later. */
    private static boolean isRefusalOfFollower(Attempt attempt, Map<String, Map<String, Long>> lastServedNanos) {
        if (!attempt.isUnavailable()) {
            return false;
        }
        long shortlyBeforeNanos = attempt.begin().time() - OUTAGE_NANOS;
        Map<String, Long> byNode = lastServedNanos.getOrDefault(attempt.kind(), Map.of());
        return byNode.keySet().stream()
                .filter(node -> !node.equals(attempt.node()))
                .anyMatch(otherNode -> byNode.get(otherNode) > shortlyBeforeNanos);
    }

    // ---- frequent failures and outages ----

    /**
     * Finds that a node has too many errors which no conflict explains, or serves almost nothing for any reason.
     *
     * @param group all unexcused attempts of one kind on one node
     */
    private Optional<Violation> findFrequentFailures(List<Attempt> group, boolean isStressed) {
        List<Attempt> failed = group.stream().filter(attempt -> !attempt.isServed()).toList();

        // In bursts most requests conflict, and a correct node may run out of retries or of time.
        boolean toleratesAnyError = isStressed && coordination != Coordination.NONE;
        if (!toleratesAnyError) {
            List<Attempt> errors =
                    failed.stream().filter(attempt -> !attempt.mayBeConflictUnder(coordination)).toList();
            // Silence counts twice: it blocks a client for seconds, so a run has room for only a few such requests.
            long weightedErrors = errors.size() + errors.stream().filter(Attempt::isTimedOut).count();
            if (weightedErrors >= ERROR_MARGIN + ERROR_SHARE * group.size()) {
                return Optional.of(frequentFailuresViolation(errors, group.size()));
            }
        }

        int served = group.size() - failed.size();
        if (isSustained(failed) && served < MIN_SERVED_SHARE * group.size()) {
            return Optional.of(frequentFailuresViolation(failed, group.size()));
        }
        return Optional.empty();
    }

    private Violation frequentFailuresViolation(List<Attempt> failed, int total) {
        Attempt first = failed.getFirst();
        String requests = Nouns.count(total, first.kind());
        String when = faults.isEmpty() ? "" : " while no fault was active";
        return violationFrom(first, "%s failed %,d of %s%s.".formatted(first.node(), failed.size(), requests, when));
    }

    /**
     * Finds that a node stopped serving. After a fault, the recovery phase decides instead, if there is one, because a
     * correct node may then need longer than the run lasts.
     *
     * @param group all unexcused attempts of one kind on one node
     */
    private Optional<Violation> findOutage(List<Attempt> group) {
        if (hasRecoveryPhase && !faults.isEmpty()) {
            return Optional.empty();
        }
        List<Attempt> failed = Attempt.trailingFailures(group);
        if (!isSustained(failed) && !keepsTimingOut(failed)) {
            return Optional.empty();
        }

        Attempt first = failed.getFirst();
        String requests = Nouns.count(failed.size(), first.kind());
        String since = Times.seconds(first.begin().time());
        String claim = "%s failed its last %s, from %s on.".formatted(first.node(), requests, since);
        return Optional.of(violationFrom(first, claim));
    }

    /**
     * Whether at least {@link #MIN_TIMEOUTS} of these requests timed out, and they span as much time as that many
     * consecutive timeouts. One stall can make concurrent requests time out together, so a count alone is not enough.
     */
    private static boolean keepsTimingOut(List<Attempt> failed) {
        List<Attempt> silent = failed.stream().filter(Attempt::isTimedOut).toList();
        return silent.size() >= MIN_TIMEOUTS && Attempt.spanNanos(silent) >= MIN_TIMEOUTS * OUTAGE_NANOS;
    }

    private static boolean isSustained(List<Attempt> failed) {
        return failed.size() >= MIN_SUSTAINED_FAILURES && Attempt.spanNanos(failed) >= OUTAGE_NANOS;
    }

    private static Violation violationFrom(Attempt firstFailure, String claim) {
        return firstFailure.toViolation(firstFailure.anomaly(), claim);
    }

    // ---- final reads ----

    /** Returns a violation for the first node whose last read is a final read that should not have failed. */
    private Optional<Violation> findFailedFinalRead(boolean isStressed) {
        List<Attempt> finalAttempts = unexcused.stream().filter(attempt -> attempt.end().isFinal()).toList();
        List<Attempt> reads = attempts.stream().filter(attempt -> attempt.end().f().equals("read")).toList();
        for (List<Attempt> readsOfNode : Attempt.groupBy(reads, Attempt::node)) {
            Attempt lastRead = readsOfNode.getLast();
            boolean isFailedFinalRead = !lastRead.isServed() && finalAttempts.contains(lastRead);
            if (isFailedFinalRead && !mayFailLast(readsOfNode, finalAttempts, isStressed)) {
                Violation.Proof proof = _ -> List.of(describeFinalRead(lastRead));
                return Optional.of(new Violation(lastRead.anomaly(), List.of(), List.of(lastRead.end()), proof));
            }
        }
        return Optional.empty();
    }

    /** Whether a correct node may fail the last of these reads. */
    private boolean mayFailLast(List<Attempt> readsOfNode, List<Attempt> finalAttempts, boolean isStressed) {
        Attempt lastRead = readsOfNode.getLast();

        // Final reads may conflict with each other, but then one must win.
        if (lastRead.mayBeConflictUnder(coordination) && finalAttempts.stream().anyMatch(Attempt::isServed)) {
            return true;
        }
        // A search tolerates a rare error reply. Outside a search, or without any reply, a single failure counts.
        if (!isStressed || lastRead.isTimedOut()) {
            return false;
        }
        return Attempt.trailingFailures(readsOfNode).size() < MIN_FAILED_READS;
    }

    private static String describeFinalRead(Attempt read) {
        return "%s failed its final read at %s%s."
                .formatted(read.node(), Times.seconds(read.begin().time()), Phrases.because(read.end()));
    }
}
