package bench.run.result;

import module java.base;
import bench.check.SafetyChecker;
import bench.check.Violation;
import bench.history.History;

/**
 * Finds the wrong answers in a run that was cut short. Its last operations have unknown outcomes, and it has had no
 * time to converge. So a reply that is there can prove a bug, while a missing value or reply proves nothing.
 */
public final class CutShortChecker {

    /** The anomalies that nothing in the rest of a run could have explained or undone. */
    private static final Set<String> IRREVOCABLE =
            Set.of(
                    // Values that nobody wrote, or that only a failed request wrote.
                    "left-over",
                    "impossible-total",
                    "thin-air-read",
                    "G1a",
                    "aborted-read",
                    "G1b",
                    "intermediate-read",
                    // Replies that contradict themselves or each other.
                    "contradictory-replies",
                    "repeated-element",
                    "duplicate-elements",
                    "duplicate-id",
                    "duplicate",
                    "inconsistent-offsets",
                    "other-steps",
                    "internal",
                    "future-read",
                    // Operations that fit no order.
                    "not-linearizable",
                    "unlike-model",
                    "incompatible-order",
                    "G0",
                    "G1c",
                    "G-single-item",
                    "G2-item",
                    "lost-update");

    private CutShortChecker() {}

    /**
     * Returns the result as a failure if its history proves one, and otherwise unchanged.
     *
     * @param safety the workload's checker, which has read the run's journal
     */
    public static RunResult check(RunResult cutShort, SafetyChecker safety) {
        if (cutShort.test().hasOwnRequests()) {
            return cutShort; // the workload's checkers cannot read them, and a quiet run ends at its first mismatch
        }
        History history = cutShort.history();
        List<Violation> found = new ArrayList<>(Judge.checkWorkload(cutShort.test(), history).violations());
        found.addAll(safety.violations(history, /* audited= */ List.of()));
        return found.stream()
                .filter(violation -> IRREVOCABLE.contains(violation.anomaly()))
                .findFirst()
                .map(cutShort::failedOnlyBy)
                .orElse(cutShort);
    }
}
