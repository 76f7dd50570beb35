package bench.search.shrink;

import module java.base;
import bench.check.FileOperation;
import bench.check.KeyAccess;
import bench.check.Violation;
import bench.check.kafka.OpRecords;
import bench.history.History;
import bench.history.Op;
import bench.run.CallIndexer;
import bench.run.TestOptions;
import bench.run.result.Reason;
import bench.run.result.RunResult;
import bench.workload.model.QuietRun;

/**
 * Says which calls of a failing scenario matter for its failure, so that the shrinker knows what to keep.
 *
 * @param proof the calls that prove the failure. If a node ended the run early, this is the last call that began
 * @param tries if a quiet run repeated its last request until the time was up, the calls of all these tries,
 *     which are part of the proof. Otherwise empty
 * @param endNanos when the last call of the proof ended, or when an invariant was broken, whichever is later
 * @param otherKeys the calls that use none of the proof's keys, and so are probably unrelated
 * @param timetable computes when the messages of the run arrived
 */
public record Evidence(
        SortedSet<Integer> proof,
        Set<Integer> tries,
        long endNanos,
        Set<Integer> otherKeys,
        Supplier<DeliveryTimes> timetable) {

    /**
     * Collects the evidence in a failing run.
     *
     * @param scenario a scenario whose plan has the operations of the run
     * @param cause the failure that shrinking must preserve. The run may have other failures, too
     */
    public static Evidence of(
            TestOptions scenario, RunResult run, Reason cause, Supplier<DeliveryTimes> deliveryTimes) {
        History history = run.history();
        Map<Op, Integer> callIndices = callIndices(scenario, history);
        List<Op> proofInvocations = provingOperations(run, cause).stream().map(history::invocationOf).toList();

        Set<Integer> tries = triesOfLastRequest(proofInvocations, callIndices);
        SortedSet<Integer> proof = new TreeSet<>(tries);
        proofInvocations.forEach(invocation -> proof.add(callIndices.get(invocation)));

        long endNanos = firstViolation(run, cause).flatMap(Violation::moment).map(Violation.Moment::nanos).orElse(0L);
        for (Op invocation : proofInvocations) {
            endNanos = Math.max(endNanos, history.completionOf(invocation).time());
        }

        Set<Integer> otherKeys =
                invocationsOnOtherKeys(run, proofInvocations).map(callIndices::get).collect(Collectors.toSet());
        return new Evidence(proof, tries, endNanos, otherKeys, deliveryTimes);
    }

    /** Maps each invocation in the history to the index of its call in the scenario's plan. */
    private static Map<Op, Integer> callIndices(TestOptions scenario, History history) {
        CallIndexer indexer = new CallIndexer(scenario.plan(), scenario.settings());
        Map<Op, Integer> indices = new TreeMap<>(Comparator.comparingInt(Op::index));
        history.invocations().forEach(invocation -> indices.put(invocation, indexer.next(invocation)));
        return indices;
    }

    /** Returns the operations that the checker cites, or the last invocation if a node ended the run early. */
    private static List<Op> provingOperations(RunResult run, Reason cause) {
        if (run.failure().isPresent()) {
            List<Op> invocations = run.history().invocations().toList();
            return invocations.isEmpty() ? List.of() : List.of(invocations.getLast());
        }
        Optional<Violation> violation = firstViolation(run, cause);
        if (violation.isEmpty()) {
            return List.of();
        }
        return Stream.concat(violation.get().premises().stream(), violation.get().operations().stream()).toList();
    }

    private static Optional<Violation> firstViolation(RunResult run, Reason cause) {
        return cause.shownBy(run.verdicts()).values().stream()
                .flatMap(verdict -> verdict.violations().stream())
                .findFirst();
    }

    /** Returns the calls from the first try of a quiet run's repeated request to the last try, if there was one. */
    private static Set<Integer> triesOfLastRequest(List<Op> proof, Map<Op, Integer> callIndices) {
        Set<Integer> tries = new HashSet<>();
        Optional<Op> firstTry = QuietRun.firstTryOfRepeatedRequest(proof);
        if (firstTry.isPresent()) {
            int first = callIndices.get(firstTry.get());
            int last = callIndices.get(proof.getLast());
            IntStream.rangeClosed(first, last).forEach(tries::add);
        }
        return tries;
    }

    /**
     * Returns the invocations that use none of the proof's keys. These include a poll that returned nothing, and so has
     * no key. They do not include a type of operation that never has a key, because that may matter for any key.
     */
    private static Stream<Op> invocationsOnOtherKeys(RunResult run, List<Op> proof) {
        History history = run.history();
        KeyAccess.Reader accesses = run.test().newWorkload()::accesses;
        Function<Op, Stream<?>> keysOf = invocation -> keys(history, accesses, invocation);

        Set<Object> proofKeys = proof.stream().flatMap(keysOf).collect(Collectors.toSet());
        if (proofKeys.isEmpty()) {
            return Stream.empty();
        }
        Set<String> typesWithKeys =
                history.invocations()
                        .filter(invocation -> keysOf.apply(invocation).findAny().isPresent())
                        .map(Op::f)
                        .collect(Collectors.toSet());
        return history.invocations()
                .filter(invocation -> typesWithKeys.contains(invocation.f()))
                .filter(invocation -> keysOf.apply(invocation).noneMatch(proofKeys::contains));
    }

    /** Returns the keys that an operation uses, according to its reply if it succeeded, and else to its request. */
    private static Stream<?> keys(History history, KeyAccess.Reader accesses, Op invocation) {
        // Kafka's assign neither reads nor writes, but chooses the keys to poll.
        if (invocation.f().equals("assign") && !FileOperation.matches(invocation.value())) {
            return OpRecords.assignedKeys(invocation.value()).stream();
        }
        Op completion = history.completionOf(invocation);
        return accesses.of(completion.isOk() ? completion : invocation).stream().map(KeyAccess::key);
    }
}
