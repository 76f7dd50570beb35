package bench.run.result;

import module java.base;
import bench.check.Status;
import bench.check.Verdict;
import bench.check.Violation;
import bench.history.History;
import bench.history.Op;
import bench.run.TestOptions;
import bench.run.TestRun;

/**
 * The result of one run: what happened, and what the checkers say about it. Engines print and store it, and searches
 * compare it with others.
 *
 * @param verdicts by checker; none if the run broke
 */
public record RunResult(TestOptions test, TestRun.Outcome outcome, Map<String, Verdict> verdicts) {

    /** Checks a run that has ended. */
    public static RunResult of(TestOptions test, TestRun.Outcome outcome) {
        return new RunResult(test, outcome, outcome.broken() != null ? Map.of() : Judge.judge(test, outcome));
    }

    public History history() {
        return outcome.history();
    }

    public Reason reason() {
        return Reason.of(outcome, verdicts);
    }

    /** Whether the simulator could not go on. Such a run says nothing about the node. */
    public boolean gaveUp() {
        return outcome.broken() != null && outcome.broken().isSimulators();
    }

    /** Whether the run was stopped because the nodes' work never ends. Each replay would use a whole work budget. */
    public boolean isRunaway() {
        return outcome.broken() != null && outcome.broken().kind().isRunaway();
    }

    /**
     * Whether the nodes have sent too many messages to meet the test's limit, even if they sent no more in the rest of
     * an unfinished run. Pauses between operations are random, so this allows for twice the expected operations.
     */
    public boolean hasExhaustedMessageLimit() {
        Double limit = test.limits().maxMsgsPerOp();
        long expected = (long) (test.rate() * test.timeLimitSeconds()) + test.settings().concurrency();
        return limit != null && outcome.stats().serverMessagesPerOp(2 * Math.max(expected, operations())) > limit;
    }

    /** Whether the checkers found nothing wrong, but no operation depends on another. */
    public boolean hasNothingToJudge() {
        return reason().anomalies().equals(List.of(Violation.NOTHING_TO_JUDGE));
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
        Map<String, Verdict> others = new LinkedHashMap<>(verdicts);
        others.remove(Judge.STATS);
        return new RunResult(test, outcome, others);
    }

    /** The failure to shrink and explain. Variants of the run must show it too, so stats is the last choice. */
    public Reason cause() {
        Reason other = asVariant().reason();
        return other.isValid() ? reason() : other;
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

    public long operations() {
        return history().invocations().count();
    }

    /** How often each anomaly occurred, by its name. Exceeded limits are not among them. */
    public SortedMap<String, Integer> cases() {
        return verdicts.values().stream().flatMap(verdict -> verdict.violations().stream())
                .filter(violation -> !violation.anomaly().equals(Judge.LIMITS))
                .collect(Collectors.toMap(Violation::anomaly, violation -> 1 + violation.others().count(),
                        Integer::sum, TreeMap::new));
    }
}
