package bench.cli.print.progress;

import module java.base;
import bench.base.text.Printable;
import bench.check.Anomaly;
import bench.check.Status;
import bench.node.NodeFailure;
import bench.run.result.RunResult;
import bench.verify.TestEvent;

/**
 * What the runs of a test have shown while the test is still going on. Lines of progress begin with this state, so that
 * the user need not wait for the end of a long search to learn it.
 */
public enum VerdictSoFar {
    BEFORE_OFFICIAL_RUN(""),
    PASSED_OFFICIAL_RUN("the official test passes; "),
    OVER_LIMITS("a limit is exceeded; "),
    FAILED("a run has failed; ");

    /** The words with which a line of progress begins in this state. */
    private final String prefix;

    VerdictSoFar(String prefix) {
        this.prefix = prefix;
    }

    /** Returns the state after an event of the test. */
    public VerdictSoFar after(TestEvent event) {
        return switch (event) {
            case TestEvent.Built _, TestEvent.Restart _ -> BEFORE_OFFICIAL_RUN;
            case TestEvent.Explaining(RunResult run) -> afterRun(run);
            case TestEvent.RunEnded ended -> afterRun(ended.report().run());
            case TestEvent.ShrinkingBegan(RunResult original) -> afterRun(original);
            case TestEvent.Shrunk shrunk -> afterRun(shrunk.counterexample().replay().run());
            default -> this;
        };
    }

    /** Returns the state after a run. A pass never undoes an earlier failure. */
    private VerdictSoFar afterRun(RunResult run) {
        boolean hasFailed =
                run.ending().isFailure() && !run.simulatorGaveUp(); // if the simulator gave up, nothing is known
        if (hasFailed) {
            return run.cause().isOnlyLimits() ? OVER_LIMITS : FAILED;
        }
        boolean isOfficialPass = run.ending() == Status.VALID && !run.test().isQuietRun();
        if (isOfficialPass && this == BEFORE_OFFICIAL_RUN) {
            return PASSED_OFFICIAL_RUN;
        }
        return this;
    }

    /** Returns this state and an activity as one line, such as {@code the official test passes; searching}. */
    public String progressLine(String activity) {
        return prefix + activity;
    }

    /** Returns what is wrong with a run, in a few words such as {@code a value lost} or {@code n1 has crashed}. */
    public static String describeFailure(RunResult failed) {
        Optional<NodeFailure> nodeFailure = failed.failure();
        String description = nodeFailure.isPresent() ? describeNode(nodeFailure.get()) : describeCause(failed);
        return Printable.text(description);
    }

    /** Returns the run's first anomaly in words, or its verdict if it has no anomaly. */
    private static String describeCause(RunResult failed) {
        List<String> anomalies = failed.cause().anomalies();
        return anomalies.isEmpty() ? failed.cause().toString() : Anomaly.named(anomalies.getFirst()).plainDescription();
    }

    private static String describeNode(NodeFailure failure) {
        String whatHappened =
                switch (failure.kind()) {
                    case CRASH -> " has crashed";
                    case LOOP, STUCK -> " hangs";
                    case STORM, TIMER_LEAK, MESSAGE_GROWTH, OVERLOAD -> " exceeds the work budget";
                    case PROTOCOL, NOT_SIMULATABLE -> " has aborted the test";
                };
        return failure.node() + whatHappened;
    }
}
