package bench.report;

import module java.base;
import bench.check.RequestExpectation;
import bench.check.Verdict;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.History;
import bench.history.Op;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.workload.Checkers.AddedChecks;

/**
 * The note that says what a level requires beyond fly.io's test, for its statement and for a failure of such a check.
 * It compares the checks, and does not predict upstream Maelstrom's verdict on a node.
 */
public final class BeyondFlyIo {

    private static final Set<String> LIVENESS = Set.of("no-answers", "failed-requests", "deaf-node");

    private BeyondFlyIo() {}

    /** Empty if fly.io has no such challenge, or requires the same. */
    public static Optional<Finding> ofTest(TestOptions test) {
        return addedChecks(test).map(_ -> Finding.of(Code.BEYOND_FLY_IO).with(test.workload(), true));
    }

    /** Asks the named workload, because a quiet run has other checkers. */
    private static Optional<AddedChecks> addedChecks(TestOptions test) {
        return test.namedWorkload().flatMap(workload -> workload.checkers().beyondFlyIo());
    }

    /** The note for a run whose primary error comes from one of the added checks. */
    static Optional<Finding> ofFailure(RunResult run, Finding primary) {
        if (run.test().required().isEmpty() || primary.severity() != Finding.Severity.ERROR) {
            return Optional.empty();
        }
        return addedChecks(run.test()).filter(added -> isAdded(added, run, primary)).flatMap(_ -> ofTest(run.test()));
    }

    private static boolean isAdded(AddedChecks added, RunResult run, Finding error) {
        boolean isLiveness = LIVENESS.contains(error.code());
        if (run.failure().isPresent() || isLiveness && run.test().get(TestOption.AVAILABILITY) != null) {
            return false;
        }
        if (run.test().isQuietRun()) {
            return !error.operations().isEmpty() && isAddedInQuietRun(added, run.history(), error);
        }
        boolean isFoundByOfficialChecker =
                run.verdicts().get("workload") instanceof Verdict verdict
                        && verdict.violations().stream()
                                .anyMatch(violation -> violation.anomaly().equals(error.code()));
        return isLiveness || !isFoundByOfficialChecker && added.anomalies().contains(error.code());
    }

    private static boolean isAddedInQuietRun(AddedChecks added, History history, Finding error) {
        String type = requestType(history, history.ops().get(error.operations().getLast()));
        if (LIVENESS.contains(error.code())) { // fly.io's test also requires that each type succeeds at least once
            return history.clientOps().anyMatch(op -> op.isOk() && requestType(history, op).equals(type));
        }
        return error.code().equals("wrong-reply") && added.quietRequests().contains(type);
    }

    private static String requestType(History history, Op op) {
        if (op.f().equals(RequestExpectation.REQUEST)
                && RequestExpectation.of(history.invocationOf(op).value()).body() instanceof Map<?, ?> body) {
            return String.valueOf(body.get("type"));
        }
        return op.f();
    }
}
