package bench.cli.print;

import module java.base;
import bench.base.text.Printable;
import bench.check.Anomaly;
import bench.check.Status;
import bench.node.NodeFailure;
import bench.run.result.RunResult;
import bench.verify.TestEvent;

/** What the runs of a test have shown so far. */
public enum VerdictSoFar {
    BEFORE_OFFICIAL_RUN(""),
    PASSED_OFFICIAL_RUN("the official test passes; "),
    OVER_LIMITS("a limit is exceeded; "),
    FAILED("a run has failed; ");

    private final String known;

    VerdictSoFar(String known) {
        this.known = known;
    }

    public VerdictSoFar after(TestEvent event) {
        return switch (event) {
            case TestEvent.Built _, TestEvent.Restart _ -> BEFORE_OFFICIAL_RUN;
            case TestEvent.Explaining(RunResult run) -> after(run);
            case TestEvent.RunEnded ended -> after(ended.report().run());
            case TestEvent.ShrinkingBegan(RunResult original) -> after(original);
            case TestEvent.Shrunk shrunk -> after(shrunk.replay().run());
            default -> this;
        };
    }

    private VerdictSoFar after(RunResult run) {
        if (run.ending().isFailure() && !run.gaveUp()) {
            return run.cause().isOnlyLimits() ? OVER_LIMITS : FAILED;
        }
        boolean passes = run.ending() == Status.VALID && !run.test().isQuietRun();
        return passes && this == BEFORE_OFFICIAL_RUN ? PASSED_OFFICIAL_RUN : this;
    }

    /** What is wrong with a run, in a few words such as {@code a value lost}. */
    public static String describe(RunResult failed) {
        List<String> anomalies = failed.cause().anomalies();
        return Printable.text(
                failed.failure()
                        .map(VerdictSoFar::describe)
                        .orElseGet(() ->
                                anomalies.isEmpty()
                                        ? failed.cause().toString()
                                        : Anomaly.named(anomalies.getFirst()).inWords()));
    }

    private static String describe(NodeFailure failure) {
        return failure.node()
                + switch (failure.kind()) {
                    case CRASH -> " has crashed";
                    case LOOP, STUCK -> " hangs";
                    case STORM, TIMER_LEAK, MESSAGE_GROWTH, OVERLOAD -> " exceeds the work budget";
                    case PROTOCOL, NOT_SIMULATABLE -> " has aborted the test";
                };
    }

    /** Such as {@code the official test passes; searching}. */
    public String and(String activity) {
        return known + activity;
    }
}
