package bench.verify.plan;

import bench.check.Status;
import bench.run.result.RunResult;
import bench.verify.TestResult;

/** How a step of a test has ended. {@link Transitions} chooses the next steps from it. */
public enum Outcome {
    /** The step has found nothing against the node. */
    PASSED,
    /** The search has found nothing against the node, but some kind of run has never got a verdict. */
    UNDECIDED,
    /** The step has found a failing run, which has yet to be shrunk or explained. */
    FOUND,
    /** The step has shown the user a run without a wrong answer, but with too many messages or too much latency. */
    OVER_LIMITS,
    /** The step has shown the user an official run that was ended early, at its limit on messages or on bytes. */
    STOPPED_AT_LIMIT,
    /** The step has shown the user a run of an unfinished Raft, which does not serve clients yet. */
    UNFINISHED,
    /** The step has shown the user any other reason why the test is not valid. */
    FAILED,
    /** The step's run had to be stopped, because the nodes' traffic never ends, or because the simulator gave up. */
    STOPPED,
    /** Upstream Maelstrom does not accept the options of the test. */
    REFUSED,
    /** A run has failed in parallel with others, but not alone. That happens if nodes use a fixed file or port. */
    DISTURBED,
    /** The program behaves differently as a separate process, so its in-process runs say nothing about it. */
    DIFFERS;

    /** Returns the outcome of a step that has shown the user this result. */
    public static Outcome of(TestResult result) {
        if (result.isValid()) {
            return PASSED;
        }
        if (result.ending() == Status.REFUSED) {
            return REFUSED;
        }
        boolean wasStopped = result.run().filter(run -> run.simulatorGaveUp() || run.isRunaway()).isPresent();
        if (wasStopped) {
            return STOPPED;
        }
        boolean hasLimitStop = result.run().flatMap(RunResult::limitStop).isPresent();
        if (result.exceedsOnlyLimits()) {
            return hasLimitStop ? STOPPED_AT_LIMIT : OVER_LIMITS;
        }
        return hasLimitStop && result.ending() == Status.UNKNOWN ? STOPPED_AT_LIMIT : FAILED;
    }

    /** Whether the test has no verdict, and must begin again in another way. */
    public boolean needsRestart() {
        return this == DISTURBED || this == DIFFERS;
    }
}
