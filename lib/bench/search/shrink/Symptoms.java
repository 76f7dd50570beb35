package bench.search.shrink;

import module java.base;
import bench.check.ErrorSignature;
import bench.check.Verdict;
import bench.check.Violation;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.history.Op;
import bench.history.OpError;
import bench.node.NodeFailure;
import bench.run.log.LoggedNodeErrors;
import bench.run.result.Judge;
import bench.run.result.RunResult;
import bench.search.RecordedRun;

/**
 * What the nodes did wrong in a run, apart from the checkers' verdict. The shrinker compares symptoms, so that it does
 * not slip from one bug to another.
 *
 * <p>The anomaly alone does not say whether two runs show the same bug. For example, a value may be lost because a
 * handler throws, or because a message has a wrong address.
 *
 * @param nodeErrors a key for each error of a node: an invalid message for which it was disconnected, a handler that
 *     failed, or an exception that it logged. The same error has an equal key in every run
 * @param protocolViolations the codes of the findings about the client protocol, such as a missing reply
 * @param earlyEnd how a node ended the run early; empty if none did
 * @param exceededLimits the names of the limits that the run exceeded; empty if anything else is wrong with the run
 * @param isStuck whether the run fails because a request was never served, although it was repeated in the recovery
 *     phase or as a probe
 * @param failedCheckLines the source lines that led to the failed {@code require} of a workload file; usually none
 */
record Symptoms(
        Set<Object> nodeErrors,
        Set<String> protocolViolations,
        Optional<NodeFailure.Kind> earlyEnd,
        Set<String> exceededLimits,
        boolean isStuck,
        List<Object> failedCheckLines) {

    /**
     * Returns a test of whether a run shows the same bug as this one: the checkers report the same anomaly, and the
     * nodes misbehave in the same way.
     */
    static Predicate<RecordedRun> sameBugAs(RecordedRun original) {
        RunResult result = original.result();
        Symptoms symptoms = of(original);
        return run -> result.failsLike(run.result()) && symptoms.areKeptBy(of(run));
    }

    private static Symptoms of(RecordedRun recorded) {
        RunResult run = recorded.result();
        Set<String> protocolViolations =
                run.findings(Finding.Kind.PROTOCOL).stream().map(Finding::code).collect(Collectors.toSet());
        Optional<NodeFailure.Kind> earlyEnd = run.failure().map(NodeFailure::kind);
        Set<String> exceededLimits = run.cause().isOnlyLimits() ? exceededLimitsOf(run) : Set.of();
        boolean isStuck = run.isStuck() || run.hasFailedProbe();
        return new Symptoms(
                nodeErrorsOf(recorded), protocolViolations, earlyEnd, exceededLimits, isStuck, failedCheckLinesOf(run));
    }

    /** Whether a smaller run, which has the given symptoms, still shows the bug that has these symptoms. */
    private boolean areKeptBy(Symptoms smaller) {
        boolean endsAlike = earlyEnd.equals(smaller.earlyEnd);
        boolean staysStuck = !isStuck || smaller.isStuck;
        boolean keepsALimit = exceededLimits.isEmpty() || !Collections.disjoint(exceededLimits, smaller.exceededLimits);
        boolean failsSameCheck = failedCheckLines.isEmpty() || failedCheckLines.equals(smaller.failedCheckLines);
        return endsAlike && staysStuck && failsSameCheck && keepsALimit && errorsAreKeptBy(smaller);
    }

    /**
     * Whether a smaller run has at least one of these node errors, and no new one. If there are no node errors, it must
     * have none either, and no new protocol violation.
     */
    private boolean errorsAreKeptBy(Symptoms smaller) {
        if (nodeErrors.isEmpty()) {
            return smaller.nodeErrors.isEmpty() && protocolViolations.containsAll(smaller.protocolViolations);
        }
        return !smaller.nodeErrors.isEmpty() && nodeErrors.containsAll(smaller.nodeErrors);
    }

    private static List<Object> failedCheckLinesOf(RunResult run) {
        return run.verdicts().values().stream()
                .flatMap(verdict -> verdict.violations().stream())
                .filter(violation -> violation.anomaly().equals(Violation.FAILED_CHECK))
                .flatMap(violation -> violation.values().stream())
                .toList();
    }

    private static Set<Object> nodeErrorsOf(RecordedRun recorded) {
        RunResult run = recorded.result();
        Set<Object> keys = new HashSet<>();
        run.findings(Finding.Kind.DEAF_NODE).forEach(finding -> keys.add(disconnectionKey(finding)));
        run.history().clientOps().map(Symptoms::handlerErrorKey).flatMap(Optional::stream).forEach(keys::add);

        LoggedNodeErrors logged = new LoggedNodeErrors();
        recorded.log().lines().forEach(line -> logged.record(/* nanos= */ 0, line));
        logged.exceptionKeys().forEach(keys::add);
        return keys;
    }

    /**
     * Returns why a node was disconnected. All errors about a client's address share one key: clients are numbered as
     * they appear, so the same client has another name in a smaller run.
     */
    private static Object disconnectionKey(Finding deafNode) {
        Detail.Deafness reason = deafNode.detail(Detail.Deafness.class).orElseThrow();
        return reason.namesClient() ? "client" : reason.mistake();
    }

    /** Returns the operation's type, error code and error text without values, if its handler failed. */
    private static Optional<String> handlerErrorKey(Op op) {
        if (op.error() instanceof OpError.Reply(int code, String text) && OpError.HANDLER_ERROR_CODES.contains(code)) {
            return Optional.of(op.f() + " " + code + " " + ErrorSignature.of(text));
        }
        return Optional.empty();
    }

    /**
     * Returns the limits that the run was measured to exceed. A run that is too short to measure anything fails its
     * limits, too, but for another reason, so those do not count.
     */
    private static Set<String> exceededLimitsOf(RunResult run) {
        Verdict limits = run.verdicts().get(Judge.LIMITS);
        return limits.violations().stream()
                .map(violation -> violation.values().getFirst().toString())
                .filter(limitName -> limits.fields().child(limitName).get("reached") != null)
                .collect(Collectors.toSet());
    }
}
