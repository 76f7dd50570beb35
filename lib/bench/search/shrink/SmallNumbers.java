package bench.search.shrink;

import module java.base;
import bench.run.Plan;
import bench.run.TestOptions;
import bench.workload.generator.Invocation;
import bench.workload.generator.Renaming;
import bench.workload.generator.Requests;

/**
 * Replaces the large keys and values of a shrunk scenario with small numbers, which are easier to read. For example,
 * the values 2, 517 and 803 become 2, 3 and 4. Numbers keep their order, because nodes may compare them.
 */
final class SmallNumbers {
    /** Numbers of one digit are easy to read, and stay as they are. */
    private static final long MAX_SMALL = 9;

    private SmallNumbers() {}

    /**
     * Returns the renamed scenarios to try, best first: with small keys and values, with small keys only, and with
     * small values only. A failure may need its original numbers, for example if a key selects a node. A renaming that
     * changes nothing is left out.
     */
    static List<TestOptions> candidates(TestOptions scenario) {
        NavigableSet<Long> keys = new TreeSet<>();
        NavigableSet<Long> values = new TreeSet<>();
        renamed(scenario, new Renaming(collectingInto(keys), collectingInto(values))); // only fills the two sets

        LongUnaryOperator smallKeys = compacting(keys);
        LongUnaryOperator smallValues = compacting(values);
        LongUnaryOperator unchanged = LongUnaryOperator.identity();
        List<Renaming> renamings =
                List.of(
                        new Renaming(smallKeys, smallValues),
                        new Renaming(smallKeys, unchanged),
                        new Renaming(unchanged, smallValues));
        return renamings.stream()
                .map(renaming -> renamed(scenario, renaming))
                .distinct()
                .filter(candidate -> !candidate.equals(scenario))
                .toList();
    }

    /** Returns an identity function that adds each number that it sees to the set. */
    private static LongUnaryOperator collectingInto(Set<Long> numbers) {
        return number -> {
            numbers.add(number);
            return number;
        };
    }

    /** Returns a function that keeps the small ones of these numbers, and lets the large ones follow without gaps. */
    private static LongUnaryOperator compacting(NavigableSet<Long> numbers) {
        List<Long> largeNumbers = List.copyOf(numbers.tailSet(MAX_SMALL, /* inclusive= */ false));
        Long highestSmall = numbers.floor(MAX_SMALL);
        long firstFree = highestSmall != null && highestSmall > 0 ? highestSmall + 1 : 1;
        return number -> number <= MAX_SMALL ? number : firstFree + Collections.binarySearch(largeNumbers, number);
    }

    private static TestOptions renamed(TestOptions scenario, Renaming renaming) {
        Requests requests = scenario.newWorkload().requests();
        List<Plan.Call> calls = new ArrayList<>();
        for (Plan.Call call : scenario.plan().calls()) {
            Invocation renamed = requests.renamer().apply(renaming, call.invocation());
            calls.add(new Plan.Call(call.nanos(), call.node(), call.worker(), renamed));
        }
        return scenario.withPlan(scenario.plan().withCalls(calls));
    }
}
