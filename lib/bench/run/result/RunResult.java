package bench.run.result;

import module java.base;
import bench.base.Lazy;
import bench.check.Anomaly;
import bench.check.Stats;
import bench.check.Status;
import bench.check.Verdict;
import bench.check.Violation;
import bench.check.liveness.FaultPeriod;
import bench.check.liveness.Recovery;
import bench.finding.Finding;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.EdnMap;
import bench.net.Network;
import bench.node.NodeFailure;
import bench.rules.Rule;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.storage.Store;
import bench.workload.larger.Dimension;
import bench.workload.larger.SizeMeter;
import bench.workload.larger.Sizes;

/**
 * The result of one run on any engine: what happened, and what the checkers say about it. They run on demand, because
 * a probe needs no verdict, and nobody reads the advice for most runs of a search.
 *
 * @param findings what was noticed while it ran
 * @param failure  how a node ended it early
 * @param store    its folder and journal, if it has any
 * @param upstream present if upstream Maelstrom ran it
 */
public record RunResult(
        TestOptions test,
        History history,
        Network.Stats stats,
        List<Finding> findings,
        Optional<NodeFailure> failure,
        Supplier<Map<String, Verdict>> checkers,
        Supplier<Map<String, Verdict>> advisers,
        Optional<Store> store,
        Optional<Upstream> upstream) {

    /**
     * What upstream Maelstrom's own checkers say.
     *
     * @param ending also invalid if it accepts a run that misses a limit or a requirement
     */
    public record Upstream(Status ending, EdnMap results, Verdict limits) {}

    public RunResult(
            TestOptions test,
            History history,
            Network.Stats stats,
            List<Finding> findings,
            Optional<NodeFailure> failure,
            Supplier<Map<String, Verdict>> checkers,
            Supplier<Map<String, Verdict>> advisers) {
        this(
                test,
                history,
                stats,
                findings,
                failure,
                new Lazy<>(checkers),
                new Lazy<>(advisers),
                Optional.empty(),
                Optional.empty());
    }

    public RunResult storedIn(Store folder) {
        return new RunResult(
                test, history, stats, findings, failure, checkers, advisers, Optional.of(folder), upstream);
    }

    public RunResult brokenBy(NodeFailure other) {
        return new RunResult(test, history, stats, findings, Optional.of(other), checkers, advisers, store, upstream);
    }

    public RunResult with(Finding... more) {
        return new RunResult(
                test,
                history,
                stats,
                Stream.concat(findings.stream(), Stream.of(more)).toList(),
                failure,
                checkers,
                advisers,
                store,
                upstream);
    }

    /** Puts a violation before all verdicts, under its anomaly's name. It counts even if the run broke later. */
    public RunResult failedBy(Violation violation) {
        return new RunResult(test, history, stats, findings, Optional.empty(), checkers, advisers, store, upstream)
                .ledBy(violation.anomaly(), Verdict.of(Map.of(), List.of(violation)));
    }

    /** For a run that was made only to look for this violation. What the other checkers miss in it does not count. */
    public RunResult failedOnlyBy(Violation violation) {
        Supplier<Map<String, Verdict>> excused =
                () -> {
                    Map<String, Verdict> all = new LinkedHashMap<>(checkers.get());
                    all.replaceAll((_, verdict) -> new Verdict(Status.VALID, verdict.details(), List.of()));
                    return all;
                };
        return new RunResult(test, history, stats, findings, failure, excused, Map::of, store, upstream)
                .failedBy(violation);
    }

    RunResult ledBy(String checker, Verdict verdict) {
        return new RunResult(
                test,
                history,
                stats,
                findings,
                failure,
                new Lazy<>(() -> {
                    SequencedMap<String, Verdict> all = new LinkedHashMap<>(checkers.get());
                    all.putFirst(checker, verdict);
                    return all;
                }),
                advisers,
                store,
                upstream);
    }

    /** Runs the checkers now, on this thread. */
    public RunResult checked() {
        verdicts();
        return this;
    }

    /** By checker; none if the run broke. */
    public Map<String, Verdict> verdicts() {
        return failure.isPresent() ? Map.of() : checkers.get();
    }

    /** Mistakes that do not fail this test. */
    public Map<String, Verdict> advice() {
        return failure.isPresent() ? Map.of() : advisers.get();
    }

    /** The anomalies in the advice, in a few words; mostly empty. */
    public String warning() {
        return advice().values().stream()
                .flatMap(verdict -> verdict.violations().stream())
                .map(violation -> Anomaly.named(violation.anomaly()).noun())
                .distinct()
                .collect(Collectors.joining(", "));
    }

    public List<Finding> findings(Finding.Kind kind) {
        return findings.stream().filter(finding -> finding.kind() == kind).toList();
    }

    /** What the bench's own checkers say. */
    public Reason reason() {
        return failure.isPresent() ? Reason.broken() : Reason.of(verdicts());
    }

    public Status ending() {
        return upstream.map(Upstream::ending).orElseGet(() -> reason().ending());
    }

    /** Whether the simulator could not go on. Such a run says nothing about the node. */
    public boolean gaveUp() {
        return failure.filter(NodeFailure::isUnproven).isPresent();
    }

    /** Whether the run was stopped because the nodes' work never ends. Each replay would use a whole work budget. */
    public boolean isRunaway() {
        return failure.filter(broken -> broken.kind().isRunaway()).isPresent();
    }

    /** Whether the run was stopped because a node computed for too long without a break. */
    public boolean hasLooped() {
        return failure.filter(broken -> broken.kind() == NodeFailure.Kind.LOOP).isPresent();
    }

    /** Whether a watchdog or a budget ended the run, which takes long: a node loops, hangs or floods. */
    public boolean wasStopped() {
        return failure.filter(
                        broken -> broken.kind() != NodeFailure.Kind.CRASH && broken.kind() != NodeFailure.Kind.PROTOCOL)
                .isPresent();
    }

    /**
     * Whether the nodes have sent too many messages to meet the test's limit, even if they sent no more in the rest of
     * an unfinished run. Pauses between operations are random, so this allows for twice the expected operations.
     */
    public boolean hasExhaustedMessageLimit() {
        Double limit = test.limits().maxMsgsPerOp();
        long expected = (long) (test.rate() * test.timeLimitSeconds()) + test.settings().concurrency();
        return limit != null && stats.serverMessagesPerOp(2 * Math.max(expected, operations())) > limit;
    }

    /** Whether the checkers found nothing wrong, but no operation depends on another. */
    public boolean hasNothingToJudge() {
        return reason().anomalies().equals(List.of(Violation.NOTHING_TO_JUDGE));
    }

    /**
     * Whether all that is wrong is that some kinds of request never succeeded, while a fault has hit each of those
     * requests, and no node has refused one. Only the soaks of versions 1 to 4 ask this.
     */
    public boolean isStarvedByFaults() {
        if (!reason().anomalies().contains(Stats.NEVER_SUCCEEDED)) {
            return false;
        }
        Set<String> hindered = new HashSet<>(FaultPeriod.alwaysHindered(history));
        history.clientOps()
                .filter(op -> op.isFail() && op.error() instanceof OpError.Reply)
                .map(Op::f)
                .forEach(hindered::remove);
        RunResult rest = asVariant();
        return verdicts().get(Judge.STATS).violations().stream().allMatch(each -> hindered.containsAll(each.values()))
                && (rest.reason().isValid() || rest.hasNothingToJudge());
    }

    /**
     * The result as it counts in a search that began with the test {@code requested}.
     *
     * <p>The stats checker fails a run in which some kind of operation never succeeded. In a short run that is chance.
     * So it counts only in a run that the user has asked for, and not in the variants that a search makes of it.
     */
    public RunResult inSearchOf(TestOptions requested) {
        return test.equals(requested) ? this : asVariant();
    }

    /** The result of a run that is known to be such a variant. */
    public RunResult asVariant() {
        Map<String, Verdict> others = new LinkedHashMap<>(verdicts());
        others.remove(Judge.STATS);
        return new RunResult(test, history, stats, findings, failure, () -> others, advisers, store, upstream);
    }

    /** The failure to shrink and explain. Variants of the run must show it too, so stats is the last choice. */
    public Reason cause() {
        Reason other = asVariant().reason();
        return other.ending().isFailure() ? other : reason();
    }

    /** Whether its {@link #cause} is a request that the recovery phase has repeated in vain. */
    public boolean isStuck() {
        return test.follows(Rule.RECOVERY_PHASE)
                && cause().shownBy(verdicts()).values().stream()
                        .flatMap(verdict -> verdict.violations().stream())
                        .anyMatch(Recovery::isFailedBy);
    }

    /**
     * Whether another run shows this one's {@link #cause}. Without a verdict, their operations must be as uncertain.
     */
    public boolean failsLike(RunResult other) {
        return cause().isSharedBy(other.reason())
                && (cause().ending() != Status.UNKNOWN || mostUncertain().equals(other.mostUncertain()));
    }

    private Optional<Op.Type> mostUncertain() {
        return history().clientOps().map(Op::type).max(Comparator.naturalOrder());
    }

    /** How large it was. The latency of services counts whether or not a node has used one. */
    public Sizes sizes() {
        return SizeMeter.measure(history, test.newWorkload()::accesses, test.settings())
                .with(Dimension.SERVICE_LATENCY, test.get(TestOption.SERVICE_LATENCY));
    }

    /** Its sizes in words, without those that any run has. Only a scenario is known to need its slow services. */
    public Optional<String> describeSizes() {
        return test.newWorkload()
                .requests()
                .ranges()
                .describeRun(
                        sizes().notable().only(dimension -> dimension != Dimension.SERVICE_LATENCY || test.hasPlan()));
    }

    public long operations() {
        return history().invocations().count();
    }

    /** How often each anomaly occurred, by its name. Exceeded limits are not among them. */
    public SortedMap<String, Integer> cases() {
        return verdicts().values().stream()
                .flatMap(verdict -> verdict.violations().stream())
                .filter(violation -> !violation.anomaly().equals(Judge.LIMITS))
                .collect(
                        Collectors.toMap(
                                Violation::anomaly,
                                violation -> 1 + violation.others().count(),
                                Integer::sum,
                                TreeMap::new));
    }

    /** The sentence about the first exceeded limit, if limits are all that the run fails by. */
    public Optional<String> describeExceededLimit() {
        return Optional.ofNullable(verdicts().get(Judge.LIMITS))
                .filter(_ -> cause().isOnlyLimits())
                .map(limits -> limits.violations().getFirst().proof().lines(Violation.Clients.BY_PROCESS).getFirst());
    }
}
