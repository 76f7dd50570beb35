package bench.run.result;

import module java.base;
import bench.check.Verdict;
import bench.check.Violation;
import bench.check.liveness.FaultPeriod;
import bench.history.History;
import bench.run.TestOptions;

/** Tells whether a run has tested what its options ask for. Faults and requests are random, so it may not have. */
public final class Coverage {

    private Coverage() {
    }

    /** What the run has left untested, as a clause. A run with another seed may close the gap. */
    public static Optional<String> gap(TestOptions options, History history, Map<String, Verdict> verdicts) {
        if (history.invocations().findAny().isEmpty()) {
            return Optional.of("clients sent no request");
        }
        Set<String> missing = new LinkedHashSet<>(options.nemesis());
        FaultPeriod.in(history).stream()
                .filter(period -> history.invocations().anyMatch(op -> period.overlaps(op.time(), op.time())))
                .forEach(period -> missing.remove(period.fault()));
        if (!missing.isEmpty()) {
            return Optional.of(missing.contains(FaultPeriod.PARTITION) ? "no partition separated the nodes"
                    : "no request met the fault " + missing.iterator().next());
        }
        return verdicts.values().stream().flatMap(verdict -> verdict.violations().stream())
                .anyMatch(violation -> violation.anomaly().equals(Violation.NOTHING_TO_JUDGE))
                ? Optional.of("no transaction depended on another") : Optional.empty();
    }
}
