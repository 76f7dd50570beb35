package bench.run.result;

import module java.base;
import bench.check.Verdict;
import bench.check.Violation;
import bench.check.liveness.FaultPeriod;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.FaultType;
import bench.history.History;
import bench.run.TestOptions;

/**
 * Tells whether a run has tested what its options ask for. Faults and requests are random, so a short run with {@code
 * --nemesis partition}, for example, may pass without a single request during a partition.
 */
public final class FaultCoverage {

    private FaultCoverage() {}

    /** Returns a finding about what the run has left untested, if anything. Another seed may close that gap. */
    public static Optional<Finding> findGap(TestOptions options, History history, Map<String, Verdict> verdicts) {
        if (history.invocations().findAny().isEmpty()) {
            return Optional.of(Finding.of(Code.NO_REQUESTS));
        }

        SequencedSet<FaultType> untested = untestedFaults(options, history);
        if (untested.contains(FaultType.PARTITION)) {
            return Optional.of(Finding.of(Code.NO_PARTITION));
        }
        if (!untested.isEmpty()) {
            return Optional.of(Finding.of(Code.FAULT_MISSED).with("fault", untested.getFirst().toString()));
        }

        return lacksDependencies(verdicts) ? Optional.of(Finding.of(Code.NO_DEPENDENCIES)) : Optional.empty();
    }

    /** Returns the faults that the options ask for, but during which no operation began. */
    private static SequencedSet<FaultType> untestedFaults(TestOptions options, History history) {
        SequencedSet<FaultType> untested = options.nemesis();
        for (FaultPeriod period : FaultPeriod.allIn(history)) {
            if (history.invocations().anyMatch(op -> period.overlaps(op.time(), op.time()))) {
                untested.remove(period.fault());
            }
        }
        return untested;
    }

    /** Whether a checker had nothing to check, because no transaction depended on another. */
    private static boolean lacksDependencies(Map<String, Verdict> verdicts) {
        return verdicts.values().stream()
                .flatMap(verdict -> verdict.violations().stream())
                .anyMatch(violation -> violation.anomaly().equals(Violation.NOTHING_TO_JUDGE));
    }

    /**
     * Returns a note if the run had the fault {@code slow} without any effect. That fault multiplies the latency of
     * server messages, so it does nothing without a latency or without such messages, whatever the seed.
     */
    public static Optional<Finding> findIneffectiveSlowdown(RunResult run) {
        if (FaultPeriod.allIn(run.history()).stream().noneMatch(period -> period.fault() == FaultType.SLOW)) {
            return Optional.empty();
        }
        Finding note = Finding.of(Code.SLOW_DOES_NOTHING);
        if (run.test().latency().meanMillis() == 0) {
            return Optional.of(note.with("no-latency", true));
        }
        boolean hasNoServerMessages = run.stats().serverMessagesPerOp(run.operations()) == 0;
        return hasNoServerMessages ? Optional.of(note.with("no-messages", true)) : Optional.empty();
    }
}
