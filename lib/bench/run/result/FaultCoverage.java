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

/** Tells whether a run has tested what its options ask for. Faults and requests are random, so it may not have. */
public final class FaultCoverage {

    private FaultCoverage() {}

    /** What the run has left untested. A run with another seed may close the gap. */
    public static Optional<Finding> gap(TestOptions options, History history, Map<String, Verdict> verdicts) {
        if (history.invocations().findAny().isEmpty()) {
            return Optional.of(Finding.of(Code.NO_REQUESTS));
        }
        SequencedSet<FaultType> missing = options.nemesis();
        FaultPeriod.in(history).stream()
                .filter(period -> history.invocations().anyMatch(op -> period.overlaps(op.time(), op.time())))
                .forEach(period -> missing.remove(period.fault()));
        if (!missing.isEmpty()) {
            return Optional.of(
                    missing.contains(FaultType.PARTITION)
                            ? Finding.of(Code.NO_PARTITION)
                            : Finding.of(Code.FAULT_MISSED).with("fault", missing.getFirst().toString()));
        }
        return verdicts.values().stream()
                        .flatMap(verdict -> verdict.violations().stream())
                        .anyMatch(violation -> violation.anomaly().equals(Violation.NOTHING_TO_JUDGE))
                ? Optional.of(Finding.of(Code.NO_DEPENDENCIES))
                : Optional.empty();
    }

    /** A note if the run had the fault {@code slow} without an effect. Another seed would not change that. */
    public static Optional<Finding> idleSlowdown(RunResult run) {
        if (FaultPeriod.in(run.history()).stream().noneMatch(period -> period.fault() == FaultType.SLOW)) {
            return Optional.empty();
        }
        Finding note = Finding.of(Code.SLOW_DOES_NOTHING);
        if (run.test().latency().meanMillis() == 0) {
            return Optional.of(note.with("no-latency", true));
        }
        boolean isSilent = run.stats().serverMessagesPerOp(run.operations()) == 0;
        return isSilent ? Optional.of(note.with("no-messages", true)) : Optional.empty();
    }
}
