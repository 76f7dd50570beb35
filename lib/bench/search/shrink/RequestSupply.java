package bench.search.shrink;

import module java.base;
import bench.check.KeyAccess;
import bench.run.Plan;
import bench.workload.Workload;
import bench.workload.generator.Invocation;

/**
 * Supplies requests that can be added to a shrunk scenario. They are copies of the original run's requests, so that the
 * checker accepts their values. For example, if the original run appends 7 to a key once, and the scenario has kept
 * that call, then a further append must copy another call.
 */
final class RequestSupply {

    private final Workload workload;

    /** The calls of the original run. */
    private final Map<RequestKind, List<Plan.Call>> originalCalls;

    /** How often the original run writes each value to each key. */
    private final Map<KeyAccess, Integer> originalWriteCounts;

    /**
     * A kind of request. As for the liveness checker, transactions that write and those that only read are two kinds.
     *
     * @param operation the name of the operation, such as {@code txn}
     */
    record RequestKind(String operation, boolean writes) {}

    RequestSupply(Workload workload, List<Plan.Call> originalCalls) {
        this.workload = workload;
        this.originalCalls = groupByKind(originalCalls);
        this.originalWriteCounts =
                originalCalls.stream()
                        .flatMap(this::writes)
                        .collect(Collectors.toMap(write -> write, _ -> 1, Integer::sum));
    }

    /**
     * Returns a request of the model's kind that can be added to these calls, preferably the model itself. No value may
     * be written more often than in the original run. Returns empty if all values are used up.
     */
    Optional<Invocation> findSimilar(Plan.Call model, List<Plan.Call> calls) {
        Map<KeyAccess, Integer> writesLeft = new HashMap<>(originalWriteCounts);
        calls.stream().flatMap(this::writes).forEach(write -> writesLeft.merge(write, -1, Integer::sum));

        List<Plan.Call> alternatives = originalCalls.getOrDefault(kindOf(model), List.of());
        return Stream.concat(Stream.of(model), alternatives.stream())
                .filter(call -> writes(call).allMatch(write -> writesLeft.get(write) > 0))
                .map(Plan.Call::invocation)
                .findFirst();
    }

    /** Groups the calls that are not final. The kinds are in the order of their first calls. */
    Map<RequestKind, List<Plan.Call>> groupByKind(List<Plan.Call> calls) {
        return calls.stream()
                .filter(call -> !call.isFinal())
                .collect(Collectors.groupingBy(this::kindOf, LinkedHashMap::new, Collectors.toList()));
    }

    private RequestKind kindOf(Plan.Call call) {
        return new RequestKind(call.invocation().f(), writes(call).findAny().isPresent());
    }

    private Stream<KeyAccess> writes(Plan.Call call) {
        return Reductions.writes(workload, call);
    }
}
