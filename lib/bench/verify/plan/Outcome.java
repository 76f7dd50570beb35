package bench.verify.plan;

import bench.check.Status;
import bench.verify.TestResult;

/** How a {@link Step} has ended, as far as that decides which step comes next. */
public enum Outcome {
    /** It has found nothing against the node. */
    PASSED,
    /** It has found a failing run, which has yet to be shrunk or explained. */
    FOUND,
    /** It has shown a run without a wrong answer, but with too many messages or too much latency. */
    OVER_LIMITS,
    /** It has shown a run in which a Raft does not serve clients yet. */
    UNFINISHED,
    /** It has shown any other reason why the test is not valid. */
    FAILED,
    /** Its run was stopped: the nodes never come to rest, or the simulator gave up. */
    STOPPED,
    /** Upstream Maelstrom does not accept the test. */
    REFUSED,
    /** A run has failed beside others, but not alone. Correct nodes may use a fixed file or port. */
    DISTURBED,
    /** The program differs as a process, so its runs in the bench's JVM say nothing about it. */
    DIFFERS;

    /** The outcome of a step that has shown this result. */
    public static Outcome of(TestResult result) {
        if (result.isValid()) {
            return PASSED;
        } else if (result.ending() == Status.REFUSED) {
            return REFUSED;
        } else if (result.run().filter(run -> run.gaveUp() || run.isRunaway()).isPresent()) {
            return STOPPED;
        }
        return result.exceedsOnlyLimits() ? OVER_LIMITS : FAILED;
    }
}
