package bench.cli.print;

import module java.base;
import bench.check.Status;
import bench.run.result.RunResult;
import bench.verify.TestEvent;

/** What the runs of a test have shown so far. */
public enum Standing {
    BEFORE_OFFICIAL_RUN(""),
    PASSED_OFFICIAL_RUN("the official test passes; "),
    OVER_LIMITS("a limit is exceeded; "),
    FAILED("a run has failed; ");

    private final String known;

    Standing(String known) {
        this.known = known;
    }

    public Standing after(TestEvent event) {
        return switch (event) {
            case TestEvent.Built _, TestEvent.Restart _ -> BEFORE_OFFICIAL_RUN;
            case TestEvent.Explaining(RunResult run) -> after(run);
            case TestEvent.RunEnded ended -> after(ended.report().run());
            case TestEvent.ShrinkingBegan(RunResult original) -> after(original);
            case TestEvent.Shrunk shrunk -> after(shrunk.replay().run());
            default -> this;
        };
    }

    private Standing after(RunResult run) {
        if (run.ending().isFailure() && !run.gaveUp()) {
            return run.cause().isOnlyLimits() ? OVER_LIMITS : FAILED;
        }
        boolean passes = run.ending() == Status.VALID && !run.test().isQuietRun();
        return passes && this == BEFORE_OFFICIAL_RUN ? PASSED_OFFICIAL_RUN : this;
    }

    /** Such as {@code the official test passes; searching}. */
    public String and(String activity) {
        return known + activity;
    }
}
