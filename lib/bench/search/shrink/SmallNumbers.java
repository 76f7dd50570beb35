package bench.search.shrink;

import module java.base;
import bench.run.Plan;
import bench.run.TestOptions;
import bench.workload.generator.Renaming;
import bench.workload.generator.Requests;

/** Gives a scenario small keys and values. They keep their order, because nodes may compare them. */
final class SmallNumbers {
    /** One digit is easy to read. */
    private static final long MAX_SMALL = 9;

    private SmallNumbers() {}

    /** The renamings that change something, best first. A failure may need its keys, as when they select a node. */
    static List<TestOptions> candidates(TestOptions scenario) {
        NavigableSet<Long> keys = new TreeSet<>();
        NavigableSet<Long> values = new TreeSet<>();
        renamed(scenario, collectInto(keys), collectInto(values));
        return Stream.of(
                        renamed(scenario, ranks(keys), ranks(values)),
                        renamed(scenario, ranks(keys), LongUnaryOperator.identity()),
                        renamed(scenario, LongUnaryOperator.identity(), ranks(values)))
                .distinct()
                .filter(candidate -> !candidate.equals(scenario))
                .toList();
    }

    private static LongUnaryOperator collectInto(Set<Long> numbers) {
        return number -> {
            numbers.add(number);
            return number;
        };
    }

    /** Small numbers stay, and the others follow the largest of them. */
    private static LongUnaryOperator ranks(NavigableSet<Long> numbers) {
        List<Long> large = List.copyOf(numbers.tailSet(MAX_SMALL, false));
        long first = numbers.floor(MAX_SMALL) instanceof Long small && small > 0 ? small + 1 : 1;
        return number -> number <= MAX_SMALL ? number : first + Collections.binarySearch(large, number);
    }

    private static TestOptions renamed(TestOptions scenario, LongUnaryOperator keys, LongUnaryOperator values) {
        Requests requests = scenario.newWorkload().requests();
        return scenario.withPlan(
                scenario.plan()
                        .withCalls(
                                scenario.plan().calls().stream()
                                        .map(call ->
                                                new Plan.Call(
                                                        call.nanos(),
                                                        call.node(),
                                                        call.worker(),
                                                        requests.renamer()
                                                                .apply(new Renaming(keys, values), call.invocation())))
                                        .toList()));
    }
}
