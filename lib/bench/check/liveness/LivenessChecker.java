package bench.check.liveness;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.check.KeyAccess;
import bench.check.Phrases;
import bench.check.Violation;
import bench.history.History;
import bench.history.Op;

/**
 * Finds nodes that keep failing requests although no fault hinders them. Upstream Maelstrom asks only that each kind of
 * operation succeeds once in the whole cluster.
 */
public final class LivenessChecker {

    public static final String NO_ANSWERS = "no-answers";
    public static final String FAILED_REQUESTS = "failed-requests";

    /** How long nodes may take to recover or to elect a leader: as long as Maelstrom waits before its final reads. */
    public static final long RECOVERY_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** A node that serves nothing for as long as a client waits for a reply is not just busy. */
    static final long OUTAGE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Errors are rare below this share plus this number. The number keeps chance from failing a short run. */
    private static final double RARE_SHARE = 0.1;

    private static final int RARE_COUNT = 5;

    /** Of six clients that always conflict, one wins. These limits are far beyond what such contention causes. */
    private static final double MIN_SERVED_SHARE = 0.05;

    private static final int MIN_REFUSALS = 30;

    /** A search has thousands of final reads, so a rare error hits some. It does not hit this many reads in a row. */
    private static final int MIN_FAILED_READS = 3;

    private final History history;
    private final Coordination coordination;
    private final boolean hasRecoveryPhase;
    private final List<FaultPeriod> faults;
    private final List<Attempt> attempts;

    /** The attempts that neither a fault nor an election excuses. */
    private final List<Attempt> due;

    /**
     * @param nodeOf           the node that an operation was sent to
     * @param hasRecoveryPhase whether the run has had one, which shows what is stuck for ever
     */
    public LivenessChecker(
            History history, Function<Op, String> nodeOf, Coordination coordination, boolean hasRecoveryPhase) {
        this.hasRecoveryPhase = hasRecoveryPhase;
        this.history = history;
        this.coordination = coordination;
        this.faults = FaultPeriod.in(history);
        this.attempts = Attempt.in(history, nodeOf);
        List<Attempt> recovered =
                attempts.stream()
                        .filter(each -> faults.stream().noneMatch(fault -> fault.hinders(each.begin(), each.end())))
                        .toList();
        this.due = coordination == Coordination.CONSENSUS ? withoutElections(recovered) : recovered;
    }

    /** Leaves out the time of the first election, and what nodes refuse while another one still serves it. */
    private List<Attempt> withoutElections(List<Attempt> recovered) {
        Map<String, Map<String, Long>> lastServed = new HashMap<>(); // by kind and node
        attempts.stream()
                .filter(Attempt::isServed)
                .forEach(each ->
                        lastServed
                                .computeIfAbsent(each.kind(), _ -> new HashMap<>())
                                .put(each.node(), each.end().time()));
        Predicate<Attempt> hasLeader =
                refused ->
                        lastServed.getOrDefault(refused.kind(), Map.of()).entrySet().stream()
                                .anyMatch(last ->
                                        !last.getKey().equals(refused.node())
                                                && last.getValue() > refused.begin().time() - OUTAGE_NANOS);
        return recovered.stream()
                .filter(each -> each.begin().time() >= history.ops().getFirst().time() + RECOVERY_NANOS)
                .filter(each -> !(each.isUnavailable() && hasLeader.test(each)))
                .toList();
    }

    /**
     * Finds a node that keeps failing one kind of request, or fails its final read.
     *
     * @param isStressed whether this is one of the many runs of a search, whose clients send requests in bursts
     */
    public Optional<Violation> violation(boolean isStressed) {
        return Attempt.grouped(due.stream(), each -> List.of(each.node(), each.kind())).stream()
                .flatMap(same -> frequentFailures(same, isStressed).or(() -> outage(same)).stream())
                .min(Comparator.comparingInt(found -> found.operations().getFirst().index()))
                .or(() -> failedFinalRead(isStressed));
    }

    /** Failures that are too rare for a {@link #violation}, but point to a bug. */
    public List<Violation> warnings(KeyAccess.Reader accesses) {
        Stream<Attempt> errors =
                attempts.stream()
                        .filter(Attempt::isUnintendedError)
                        .filter(each ->
                                faults.stream()
                                        .noneMatch(fault -> fault.overlaps(each.begin().time(), each.end().time())));
        List<Violation> warnings = new ArrayList<>(RareFailures.errorReplies(errors));
        List<Attempt> silent = due.stream().filter(Attempt::isSilent).toList();
        if (!silent.isEmpty()) {
            warnings.add(violation(silent.getFirst(), Nouns.count(silent.size(), "request") + " got no answer."));
        }
        if (!hasRecoveryPhase) {
            RareFailures.stuckKey(accesses, due).ifPresent(warnings::add);
        }
        return warnings;
    }

    /**
     * Silence counts twice: it blocks a client for seconds, so a run has room for only a few such requests. In bursts,
     * most requests conflict, and a correct node may run out of retries or of time.
     */
    private Optional<Violation> frequentFailures(List<Attempt> same, boolean isStressed) {
        List<Attempt> failed = same.stream().filter(each -> !each.isServed()).toList();
        List<Attempt> errors =
                isStressed && coordination != Coordination.NONE
                        ? List.of()
                        : failed.stream().filter(each -> !isLawful(each)).toList();
        boolean hasManyErrors =
                errors.size() + errors.stream().filter(Attempt::isSilent).count()
                        >= RARE_COUNT + RARE_SHARE * same.size();
        if (!hasManyErrors && !(isLasting(failed) && same.size() - failed.size() < MIN_SERVED_SHARE * same.size())) {
            return Optional.empty();
        }
        List<Attempt> counted = hasManyErrors ? errors : failed;
        Attempt first = counted.getFirst();
        return Optional.of(
                violation(
                        first,
                        "%s failed %,d of %s%s."
                                .formatted(
                                        first.node(),
                                        counted.size(),
                                        Nouns.count(same.size(), first.kind()),
                                        faults.isEmpty() ? "" : " while no fault was active")));
    }

    /**
     * Finds that a node stopped serving. A single timeout may be a stall of the machine, but two are not. After a
     * fault, the recovery phase decides instead, because a node may then need longer than the run lasts.
     */
    private Optional<Violation> outage(List<Attempt> same) {
        if (hasRecoveryPhase && !faults.isEmpty()) {
            return Optional.empty();
        }
        List<Attempt> failed = Attempt.trailingFailures(same);
        List<Attempt> silent = failed.stream().filter(Attempt::isSilent).toList();
        if (!isLasting(failed) && (silent.size() < 2 || Attempt.spanNanos(silent) < 2 * OUTAGE_NANOS)) {
            return Optional.empty();
        }
        Attempt first = failed.getFirst();
        return Optional.of(
                violation(
                        first,
                        "%s failed its last %s, from %s on."
                                .formatted(
                                        first.node(),
                                        Nouns.count(failed.size(), first.kind()),
                                        Times.seconds(first.begin().time()))));
    }

    private static boolean isLasting(List<Attempt> failed) {
        return failed.size() >= MIN_REFUSALS && Attempt.spanNanos(failed) >= OUTAGE_NANOS;
    }

    private boolean isLawful(Attempt failed) {
        return coordination != Coordination.NONE && failed.mayBeConflict();
    }

    /** Final reads are concurrent, so they may conflict. Then one of them still wins. */
    private Optional<Violation> failedFinalRead(boolean isStressed) {
        List<Attempt> finals = due.stream().filter(each -> each.end().isFinal()).toList();
        boolean hasWinner = finals.stream().anyMatch(Attempt::isServed);
        return Attempt.grouped(attempts.stream().filter(each -> each.end().f().equals("read")), Attempt::node).stream()
                .map(Attempt::trailingFailures)
                .filter(failed -> !failed.isEmpty() && finals.contains(failed.getLast()))
                .filter(failed -> !isStressed || failed.size() >= MIN_FAILED_READS || failed.getLast().isSilent())
                .map(List::getLast)
                .filter(read -> !(hasWinner && isLawful(read)))
                .findFirst()
                .map(read ->
                        new Violation(
                                anomaly(read),
                                List.of(),
                                List.of(read.end()),
                                _ ->
                                        List.of(
                                                "%s failed its final read at %s%s."
                                                        .formatted(
                                                                read.node(),
                                                                Times.seconds(read.begin().time()),
                                                                Phrases.because(read.end())))));
    }

    private static Violation violation(Attempt first, String claim) {
        return first.asFirstOf(anomaly(first), claim);
    }

    private static String anomaly(Attempt failed) {
        return failed.isSilent() ? NO_ANSWERS : FAILED_REQUESTS;
    }
}
