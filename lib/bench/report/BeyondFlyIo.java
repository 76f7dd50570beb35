package bench.report;

import module java.base;
import bench.check.RequestExpectation;
import bench.check.Verdict;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.History;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.workload.Checkers.AddedChecks;

/**
 * Makes the note that says what a level requires beyond fly.io's test of the same challenge.
 *
 * <p>The note appears in the level's statement, and below a failure that one of the added checks has found. It only
 * compares the checks, and does not predict upstream Maelstrom's verdict on a node.
 */
public final class BeyondFlyIo {

    /** The anomalies of a node that does not keep answering. */
    private static final Set<String> LIVENESS_ANOMALIES = Set.of("no-answers", "failed-requests", "deaf-node");

    private BeyondFlyIo() {}

    /** Returns the note for a test; empty if fly.io has no such challenge, or requires the same. */
    public static Optional<Finding> noteForTest(TestOptions options) {
        if (addedChecks(options).isEmpty()) {
            return Optional.empty();
        }
        // The note has one sentence for each workload, which a flag of that name selects.
        return Optional.of(Finding.of(Code.BEYOND_FLY_IO).with(options.workload(), true));
    }

    /** Returns the note for a run, if its primary finding is an error from one of the added checks. */
    static Optional<Finding> noteForFailure(RunResult run, Finding primary) {
        if (run.test().required().isEmpty() || primary.severity() != Finding.Severity.ERROR) {
            return Optional.empty();
        }
        Optional<AddedChecks> added = addedChecks(run.test());
        boolean applies = added.isPresent() && comesFromAddedCheck(primary, added.get(), run);
        return applies ? noteForTest(run.test()) : Optional.empty();
    }

    /**
     * Returns the checks that go beyond fly.io's. They are taken from the workload that {@code -w} names, because a
     * quiet run (the first run of a test, which has no faults) replaces that workload with one that has other checkers.
     */
    private static Optional<AddedChecks> addedChecks(TestOptions options) {
        return options.namedWorkload().flatMap(workload -> workload.checkers().checksBeyondFlyIo());
    }

    private static boolean comesFromAddedCheck(Finding error, AddedChecks added, RunResult run) {
        if (run.failure().isPresent()) {
            return false; // a node has aborted the run, so no checker has judged it
        }
        boolean isAboutLiveness = LIVENESS_ANOMALIES.contains(error.code());
        if (isAboutLiveness && run.test().get(TestOption.AVAILABILITY) != null) {
            return false; // with --availability, upstream also requires replies
        }
        if (run.test().isQuietRun()) {
            return comesFromAddedCheckOfQuietRun(error, added, run.history());
        }
        if (isAboutLiveness) {
            return true;
        }
        return added.anomalies().contains(error.code()) && !isFoundByOfficialChecker(error, run);
    }

    private static boolean isFoundByOfficialChecker(Finding error, RunResult run) {
        Verdict official = run.verdicts().get("workload");
        return official != null
                && official.violations().stream().anyMatch(violation -> violation.anomaly().equals(error.code()));
    }

    /** Decides by the type of the request that went wrong, because a quiet run checks each reply against a model. */
    private static boolean comesFromAddedCheckOfQuietRun(Finding error, AddedChecks added, History history) {
        if (error.operations().isEmpty()) {
            return false;
        }
        String type = RequestExpectation.typeOf(history, history.ops().get(error.operations().getLast()));
        if (LIVENESS_ANOMALIES.contains(error.code())) {
            // If no request of this type succeeds at all, fly.io's test fails, too.
            return history.clientOps().anyMatch(op -> op.isOk() && RequestExpectation.typeOf(history, op).equals(type));
        }
        return error.code().equals("wrong-reply") && added.quietRequests().contains(type);
    }
}
