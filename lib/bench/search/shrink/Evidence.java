package bench.search.shrink;

import module java.base;
import bench.check.KeyAccess;
import bench.check.Violation;
import bench.check.kafka.OpRecords;
import bench.history.History;
import bench.history.Op;
import bench.run.TestOptions;
import bench.run.result.Reason;
import bench.run.result.RunResult;
import bench.workload.model.QuietRun;

/**
 * What a failing run tells about the calls of its plan. Calls are known by their indices.
 *
 * @param proof     the calls that prove the failure. If a node has broken the run, that is the last one
 * @param tries     those of them with which a quiet run has repeated its last request
 * @param endNanos  when the last of them ended, or an invariant was broken if that is later
 * @param otherKeys the calls that use only keys which the proof does not use
 */
public record Evidence(
        SortedSet<Integer> proof,
        Set<Integer> tries,
        long endNanos,
        Set<Integer> otherKeys,
        Supplier<DeliveryTimes> timetable) {

    /**
     * @param scenario its plan has the operations of the run
     * @param cause    the failure that is to be kept
     */
    public static Evidence of(
            TestOptions scenario, RunResult run, Reason cause, Supplier<DeliveryTimes> deliveryTimes) {
        History history = run.history();
        ToIntFunction<Op> indexer = scenario.plan().callIndexer(scenario.settings());
        Map<Op, Integer> calls = new TreeMap<>(Comparator.comparingInt(Op::index));
        history.invocations().forEach(op -> calls.put(op, indexer.applyAsInt(op)));
        List<Op> proof = witnesses(run, cause).stream().map(history::invocationOf).toList();
        SortedSet<Integer> proving = proof.stream().map(calls::get).collect(Collectors.toCollection(TreeSet::new));
        Set<Integer> tries =
                QuietRun.firstTry(proof).stream()
                        .flatMap(first -> IntStream.rangeClosed(calls.get(first), calls.get(proof.getLast())).boxed())
                        .collect(Collectors.toSet());
        proving.addAll(tries);
        long brokenNanos = violation(run, cause).flatMap(Violation::moment).map(Violation.Moment::nanos).orElse(0L);
        return new Evidence(
                proving,
                tries,
                proof.stream().mapToLong(op -> history.completionOf(op).time()).reduce(brokenNanos, Math::max),
                otherKeys(run, proof).map(calls::get).collect(Collectors.toSet()),
                deliveryTimes);
    }

    private static List<Op> witnesses(RunResult run, Reason cause) {
        if (run.failure().isPresent()) {
            return run.history().invocations().reduce((_, later) -> later).stream().toList();
        }
        return violation(run, cause).stream()
                .flatMap(first -> Stream.concat(first.premises().stream(), first.operations().stream()))
                .toList();
    }

    private static Optional<Violation> violation(RunResult run, Reason cause) {
        return cause.shownBy(run.verdicts()).values().stream().flatMap(each -> each.violations().stream()).findFirst();
    }

    /** A poll that returns nothing has no key. An operation of a kind that never has one may matter for any key. */
    private static Stream<Op> otherKeys(RunResult run, List<Op> proof) {
        KeyAccess.Reader accesses = run.test().newWorkload()::accesses;
        Function<Op, Stream<?>> keys = op -> keys(run.history(), accesses, op);
        Set<Object> proven = proof.stream().flatMap(keys).collect(Collectors.toSet());
        Set<String> kindsWithKeys =
                run.history()
                        .invocations()
                        .filter(op -> keys.apply(op).findAny().isPresent())
                        .map(Op::f)
                        .collect(Collectors.toSet());
        return run.history()
                .invocations()
                .filter(op ->
                        !proven.isEmpty()
                                && kindsWithKeys.contains(op.f())
                                && keys.apply(op).noneMatch(proven::contains));
    }

    private static Stream<?> keys(History history, KeyAccess.Reader accesses, Op invocation) {
        if (invocation.f().equals("assign")) {
            return OpRecords.assignedKeys(invocation.value()).stream();
        }
        Op end = history.completionOf(invocation);
        return accesses.of(end.isOk() ? end : invocation).stream().map(KeyAccess::key);
    }
}
