package bench.search.shrink;

import module java.base;
import bench.check.Phrases;
import bench.check.Verdict;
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
 * What nodes did wrong in a run, whatever the checkers made of it. A value may be lost because a handler throws, or
 * because of a wrong address, so the anomaly alone does not say whether two runs show the same bug.
 *
 * @param mistakes     why nodes went deaf, how their handlers failed, and which exceptions they logged
 * @param consequences how else they let clients down, as by silence
 * @param failure      how a node ended the run early, if one did
 * @param limits       those that the run was measured to exceed, if that is all that is wrong with it
 * @param isStuck      whether it fails because a repeated request was never served
 */
record Symptoms(
        Set<Object> mistakes,
        Set<String> consequences,
        Optional<NodeFailure.Kind> failure,
        Set<String> limits,
        boolean isStuck) {

    /** The error codes not-supported, malformed-request and crash, with which libraries report a failed handler. */
    private static final Set<Integer> HANDLER_ERRORS = Set.of(10, 12, 13);

    static Symptoms of(RecordedRun recorded) {
        RunResult run = recorded.result();
        LoggedNodeErrors log = new LoggedNodeErrors();
        recorded.log().lines().forEach(line -> log.record(0, line));
        Stream<Object> deafness = run.findings(Finding.Kind.DEAF_NODE).stream().map(Symptoms::deafness);
        Stream<String> errors = run.history().clientOps().flatMap(op -> handlerError(op).stream());
        return new Symptoms(
                Stream.of(deafness, errors, log.exceptionKeys())
                        .<Object>flatMap(each -> each)
                        .collect(Collectors.toSet()),
                run.findings(Finding.Kind.PROTOCOL).stream().map(Finding::code).collect(Collectors.toSet()),
                run.failure().map(NodeFailure::kind),
                run.cause().isOnlyLimits() ? exceededLimits(run) : Set.of(),
                run.isStuck());
    }

    /** A run that is too short to measure anything fails its limits, too, but for another reason. */
    private static Set<String> exceededLimits(RunResult run) {
        Verdict limits = run.verdicts().get(Judge.LIMITS);
        return limits.violations().stream()
                .map(violation -> violation.values().getFirst().toString())
                .filter(name -> limits.fields().child(name).get("reached") != null)
                .collect(Collectors.toSet());
    }

    /** Whether a smaller run adds no symptom of its own, and keeps one of the mistakes if there are any. */
    boolean areKeptBy(Symptoms smaller) {
        return failure.equals(smaller.failure)
                && (smaller.isStuck || !isStuck)
                && mistakes.containsAll(smaller.mistakes)
                && (limits.isEmpty() || !Collections.disjoint(limits, smaller.limits))
                && (mistakes.isEmpty() ? consequences.containsAll(smaller.consequences) : !smaller.mistakes.isEmpty());
    }

    /** Clients are numbered as they appear, so the same one has another name in a smaller run. */
    private static Object deafness(Finding deaf) {
        Detail.Deafness why = deaf.detail(Detail.Deafness.class).orElseThrow();
        return why.namesClient() ? "client" : why.mistake();
    }

    private static Optional<String> handlerError(Op op) {
        return op.error() instanceof OpError.Reply(int code, String text) && HANDLER_ERRORS.contains(code)
                ? Optional.of(op.f() + " " + code + " " + Phrases.withoutValues(text))
                : Optional.empty();
    }
}
