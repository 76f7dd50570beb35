package bench.report.explain;

import module java.base;
import bench.check.Stats;
import bench.check.Violation;
import bench.check.liveness.Starvation;
import bench.rules.Rule;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;

/**
 * Adds to {@code never-succeeded} that every request of the kind fell into a fault. That can happen to a correct node,
 * but also hides a node that never serves the kind. So the note excuses nothing, and names the test that decides.
 */
public final class StarvationNote {

    private static final String FACT =
            "Every request of this kind fell into a fault, so this run cannot show whether the node serves one.";

    private StarvationNote() {}

    /** Returns the explanation of a violation, with the note at its end if that applies. */
    public static Explanation addTo(Explanation explained, RunResult run) {
        Violation violation = explained.finding().detail(ViolationDetail.class).orElseThrow().violation();
        if (!violation.anomaly().equals(Stats.NEVER_SUCCEEDED)) {
            return explained;
        }
        String kind = violation.operations().getFirst().f();
        return Starvation.isCausedByFaults(run.history(), kind) ? explained.and(List.of(FACT, advice(run))) : explained;
    }

    /** The lines that {@link #addTo} has added to an explanation, which may be a stored one; mostly none. */
    public static List<String> linesIn(Explanation explanation) {
        int first = explanation.text().indexOf(FACT);
        return first < 0 ? List.of() : explanation.text().subList(first, first + 2);
    }

    private static String advice(RunResult run) {
        TestOptions allowing = run.test().with(TestOption.ALLOW_STARVATION, true);
        String advice = "To find out, use --allow-starvation, which repeats the failed requests after the faults";
        if (run.upstream().isPresent()) {
            return advice + ". It needs --engine sim or live.";
        } else if (!allowing.follows(Rule.RECOVERY_PHASE)) {
            return advice + ". It needs version 5 of the simulator or later, as with --seed 1v5.";
        } else if (!allowing.hasRecoveryPhase()) {
            return advice + ". It needs a scenario that ends all its faults, and has no requests in JSON.";
        }
        return advice + ".";
    }
}
