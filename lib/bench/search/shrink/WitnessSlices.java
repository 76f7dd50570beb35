package bench.search.shrink;

import module java.base;
import bench.history.History;
import bench.history.Op;
import bench.run.Plan;
import bench.run.TestOptions;

/**
 * Guesses which steps a failure needs: the operations that prove it, and those around them. The {@link Shrinker} needs
 * dozens of runs to find these, and a node that starts slowly has time for five.
 */
public final class WitnessSlices {

    /** Each guess has so many times more operations than the one before. */
    private static final int GROWTH = 4;

    private final TestOptions scenario;
    private final List<Plan.Call> calls;
    /** Places among the calls: those of the proof that are not final, or else the first that is. */
    private final List<Integer> suspects;
    /** The final operations that follow them next, on the nodes that the proof asks at the end, if it asks any. */
    private final List<Integer> finals;

    private WitnessSlices(TestOptions scenario, List<Integer> proof) {
        this.scenario = scenario;
        calls = scenario.plan().calls();
        List<Integer> early = proof.stream().filter(call -> !isFinal(call)).toList();
        suspects = early.isEmpty() ? proof.subList(0, 1) : early;
        Set<String> asked = nodes(proof.stream().filter(this::isFinal).map(calls::get).toList());
        finals = IntStream.range(suspects.getLast(), calls.size()).dropWhile(call -> !isFinal(call))
                .takeWhile(this::isFinal).filter(call -> asked.isEmpty() || asked.contains(calls.get(call).node()))
                .boxed().toList();
    }

    /**
     * Smaller scenarios that may fail in the same way, the smallest first. No message is late or lost in them: a plan
     * knows a message by its number, which changes when operations before it are left out.
     *
     * @param history of the run that the scenario repeats. If the scenario ends before all operations of the proof, its
     *                last one stands for them.
     */
    public static Stream<TestOptions> of(TestOptions scenario, History history, List<Op> proof) {
        List<Op> begun = history.invocations().toList();
        List<Integer> places = proof.stream().map(history::invocationOf).map(begun::indexOf).distinct().sorted()
                .toList();
        int size = scenario.plan().calls().size();
        List<Integer> planned = places.stream().filter(place -> place < size).toList();
        return places.isEmpty() ? Stream.empty()
                : new WitnessSlices(scenario, planned.isEmpty() ? List.of(size - 1) : planned).all();
    }

    private Stream<TestOptions> all() {
        List<Integer> nearest = IntStream.range(0, finals.isEmpty() ? calls.size() : finals.getFirst()).boxed()
                .filter(call -> !suspects.contains(call) && !isFinal(call))
                .sorted(Comparator.comparingInt(this::distance)).toList();
        Stream<TestOptions> wider = IntStream.iterate(GROWTH, count -> count < nearest.size(), count -> GROWTH * count)
                .mapToObj(count -> with(nearest.subList(0, count)));
        return Stream.concat(Stream.of(withoutIdleNodes(with(List.of()))), wider);
    }

    private boolean isFinal(int call) {
        return calls.get(call).isFinal();
    }

    /** How far a call is before a suspect. What comes later is seldom the cause, so it counts as further. */
    private int distance(int call) {
        return suspects.stream().mapToInt(each -> each >= call ? each - call : GROWTH * (call - each)).min()
                .orElseThrow();
    }

    /** The suspects, these calls and the final ones, with the faults that they meet. */
    private TestOptions with(List<Integer> others) {
        List<Plan.Call> kept = Stream.of(suspects, others, finals).flatMap(List::stream).distinct().sorted()
                .map(calls::get).toList();
        List<Plan> faults = Shrinker.units(scenario.plan()).stream()
                .filter(unit -> !unit.faults().isEmpty())
                .filter(unit -> kept.stream().anyMatch(call -> meets(call, unit.faults()))
                        || isKillBetween(kept, unit.faults().getFirst()))
                .toList();
        return scenario.withPlan(Shrinker.joined(faults).withCalls(kept));
    }

    /** A node still lacks what it has forgotten when it is up again. */
    private static boolean isKillBetween(List<Plan.Call> calls, Plan.FaultChange begin) {
        return begin.fault().equals("kill") && calls.getFirst().nanos() < begin.nanos()
                && begin.nanos() < calls.getLast().nanos();
    }

    /** @param fault its beginning, and its end if it has one */
    private static boolean meets(Plan.Call call, List<Plan.FaultChange> fault) {
        return fault.getFirst().nanos() <= call.nanos()
                && (fault.size() == 1 || call.nanos() <= fault.getLast().nanos());
    }

    private static TestOptions withoutIdleNodes(TestOptions guess) {
        Set<String> asked = nodes(guess.plan().calls());
        TestOptions fewer = guess;
        for (String node : guess.settings().nodes()) {
            fewer = asked.contains(node) ? fewer : Shrinker.without(node, fewer);
        }
        return fewer;
    }

    private static Set<String> nodes(List<Plan.Call> calls) {
        return calls.stream().map(Plan.Call::node).collect(Collectors.toSet());
    }
}
