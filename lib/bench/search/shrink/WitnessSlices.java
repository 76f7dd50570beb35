package bench.search.shrink;

import module java.base;
import bench.rules.Rule;
import bench.run.Plan;
import bench.run.TestOptions;

/**
 * Guesses which steps a failure needs: the operations that prove it, and those before them that use the same keys.
 * Delta debugging needs dozens of large runs to find these, and a guess needs one small run.
 */
public final class WitnessSlices {
    /** Each guess has this many times more operations than the one before. */
    private static final int GROWTH = 4;

    private final TestOptions scenario;
    private final Evidence evidence;
    private final List<Plan.Call> calls;

    /** The calls of the proof that are not final. */
    private final List<Integer> suspects;

    /** The next final reads, on the nodes that the proof asks at the end, if it asks any. */
    private final List<Integer> finals;

    private WitnessSlices(TestOptions scenario, Evidence evidence) {
        this.scenario = scenario;
        this.evidence = evidence;
        this.calls = scenario.plan().calls();
        List<Integer> proof = evidence.proof().stream().filter(call -> call < calls.size()).toList();
        List<Integer> provingReads = proof.stream().filter(this::isFinal).toList();
        this.suspects = proof.stream().filter(call -> !isFinal(call)).toList();
        this.finals =
                !provingReads.isEmpty() || scenario.follows(Rule.OPTIONAL_FINAL_READS)
                        ? withPreparations(provingReads)
                        : IntStream.range(suspects.isEmpty() ? 0 : suspects.getLast(), calls.size())
                                .dropWhile(call -> !isFinal(call))
                                .takeWhile(this::isFinal)
                                .boxed()
                                .toList();
    }

    /** Adds the final operations of other kinds that lead up to these reads, as an assignment does to a poll. */
    private List<Integer> withPreparations(List<Integer> reads) {
        return IntStream.range(0, calls.size())
                .filter(this::isFinal)
                .filter(call ->
                        reads.stream()
                                .anyMatch(read ->
                                        call == read
                                                || call < read
                                                        && calls.get(call).node().equals(calls.get(read).node())
                                                        && !calls.get(call)
                                                                .invocation()
                                                                .f()
                                                                .equals(calls.get(read).invocation().f())))
                .boxed()
                .toList();
    }

    /** Smaller scenarios that may fail in the same way, the smallest first. */
    public static Stream<TestOptions> of(TestOptions scenario, Evidence evidence) {
        return evidence.proof().isEmpty() ? Stream.empty() : new WitnessSlices(scenario, evidence).all();
    }

    private Stream<TestOptions> all() {
        List<Integer> earlier =
                IntStream.range(0, calls.size())
                        .filter(call -> !isFinal(call) && calls.get(call).nanos() <= evidence.endNanos())
                        .boxed()
                        .filter(Predicate.not(new HashSet<>(suspects)::contains))
                        .sorted(Comparator.comparingInt(this::distance))
                        .toList();
        List<Integer> sameKeys = earlier.stream().filter(call -> !evidence.otherKeys().contains(call)).toList();
        Stream<TestOptions> least = suspects.isEmpty() ? Stream.empty() : Stream.of(with(List.of()));
        Stream<List<Integer>> wider =
                Stream.concat(growing(sameKeys), growing(earlier).filter(more -> more.size() > sameKeys.size()));
        return Stream.concat(least, wider.map(this::with)).distinct();
    }

    /** Ever longer beginnings of a list, up to all of it. */
    private static Stream<List<Integer>> growing(List<Integer> nearestFirst) {
        return Stream.concat(
                IntStream.iterate(GROWTH, count -> count < nearestFirst.size(), count -> GROWTH * count)
                        .mapToObj(count -> nearestFirst.subList(0, count)),
                Stream.of(nearestFirst));
    }

    private boolean isFinal(int call) {
        return calls.get(call).isFinal();
    }

    /** How far a call is before one of the proof. What comes later is seldom the cause, so it counts as further. */
    private int distance(int call) {
        return Stream.concat(
                        evidence.proof().tailSet(call).stream().limit(1).map(next -> next - call),
                        evidence.proof().headSet(call).reversed().stream().limit(1).map(last -> GROWTH * (call - last)))
                .min(Integer::compare)
                .orElseThrow();
    }

    /** The suspects, these calls and the final reads, with the faults and mishaps that begin before the violation. */
    private TestOptions with(List<Integer> others) {
        Set<Integer> kept = Stream.of(suspects, others, finals).flatMap(List::stream).collect(Collectors.toSet());
        long endNanos = Math.max(evidence.endNanos(), finals.isEmpty() ? 0 : calls.get(finals.getFirst()).nanos());
        return Reductions.during(Reductions.withCalls(scenario, kept::contains), Long.MIN_VALUE, endNanos);
    }
}
