import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.net.nemesis.Fates.Mishap;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.RecordedRun;
import bench.search.shrink.CounterexampleSearch;
import bench.search.shrink.DeliveryTimes;
import bench.search.shrink.Evidence;
import bench.search.shrink.Lookahead;
import bench.search.shrink.ShrinkResult;
import bench.search.shrink.Shrinker;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Shrinking leaves few operations, also where the failure needs one particular message to be lost or late. */
class ShrinkerTest {
    private static final Evidence NO_PROOF = new Evidence(new TreeSet<>(), Set.of(), 0, Set.of(),
            () -> DeliveryTimes.NONE);

    private static ShrinkResult shrink(TestOptions failing, Player player) {
        return Shrinks.by(player).shrink(RecordedRun.of(failing, player)).orElseThrow();
    }

    /** Leaving out any earlier operation gives the lost message another number. */
    @Test
    void aMishapFollowsItsMessageWhenOperationsBeforeItAreLeftOut() {
        TestOptions small = shrink(oneOfTwentyIsLost(), Specimen.compiled().player("broadcast_sent_once")).after();
        assertEquals(Arrays.asList(170L, null),
                small.plan().calls().stream().map(call -> call.invocation().value()).toList());
        assertEquals(List.of(new Mishap.Loss("n0", "n1", 1)), small.plan().numberedFaults());
    }

    private static TestOptions oneOfTwentyIsLost() {
        String work = IntStream.rangeClosed(1, 20)
                .mapToObj(value -> "%d ms  n0 broadcast %d\n".formatted(1_000 + 10 * value, 10 * value))
                .collect(Collectors.joining());
        return Scripts.parse(Scripts.scenario("test -w broadcast --nodes n0,n1 --seed 1\n----\n" + work
                + "12 s  n1 read nil :final?\nlose n0 -> n1 #17"));
    }

    @Tag("slow")
    @Test
    void theListenerGetsEachSmallerFailureAsAScenarioThatCanBeStored() {
        Player player = Specimen.compiled().player("broadcast_sent_once");
        RecordedRun large = RecordedRun.of(oneOfTwentyIsLost(), player);
        List<ShrinkResult> found = new ArrayList<>();
        ShrinkResult result = Shrinks.by(player).followedBy(new CounterexampleSearch.Listener() {
            @Override
            public void trying(long operations, int run) {
            }

            @Override
            public void foundSmaller(ShrinkResult soFar, RunResult run) {
                assertTrue(large.result().failsLike(run));
                assertEquals(soFar.after().plan().calls().size(), run.operations());
                found.add(soFar);
            }
        }).shrink(large).orElseThrow();
        assertEquals(result.after(), found.getLast().after());
        assertTrue(found.getFirst().runs() < result.runs());
        for (ShrinkResult each : found) {
            assertEquals(List.of(), each.after().plan().causalFaults());
            assertTrue(large.result().failsLike(player.play(each.after(), Journal.NOBODY)));
        }
    }

    @Test
    void progressShowsTheSmallestFailureSoFarAndNotTheCandidate() {
        Player player = Specimen.compiled().player("broadcast_sent_once");
        List<Long> shown = new ArrayList<>();
        ShrinkResult result = Shrinks.by(player).followedBy((operations, _) -> shown.add(operations))
                .shrink(RecordedRun.of(oneOfTwentyIsLost(), player)).orElseThrow();
        assertEquals(result.operationsBefore(), shown.getFirst());
        assertEquals(result.operationsAfter(), shown.getLast());
        assertEquals(shown.stream().sorted(Comparator.reverseOrder()).toList(), shown);
    }

    @Tag("slow")
    @Test
    void theNumberOfCoresChangesNeitherTheResultNorTheCandidatesThatCount() {
        Player player = Specimen.compiled().player("broadcast_sent_once");
        RecordedRun large = RecordedRun.of(oneOfTwentyIsLost(), player);
        ShrinkResult onOneCore = Shrinks.by(player).shrink(large).orElseThrow();
        assertEquals(Optional.of(onOneCore), Shrinks.by(player).onCores(2).shrink(large));
        assertEquals(Optional.of(onOneCore), Shrinks.by(player).onCores(5).shrink(large));
    }

    /** The last run of a search is the one with numbered messages. Here a correct node stands in for that run. */
    @Test
    void anEarlierCandidateIsKeptIfTheLastDoesNotFailAgain() {
        Player buggy = Specimen.compiled().player("broadcast_sent_once");
        Player correct = Specimen.compiled().player("gossip_everything");
        ShrinkResult usual = shrink(oneOfTwentyIsLost(), buggy);
        AtomicInteger current = new AtomicInteger();
        Player flaky = new Player(buggy.nodes().madeBy(context ->
                (current.get() == usual.runs() ? correct : buggy).nodes().create(context)), buggy.patience());
        RecordedRun large = RecordedRun.of(oneOfTwentyIsLost(), buggy);
        ShrinkResult earlier = Shrinks.by(flaky).followedBy((_, run) -> current.set(run)).shrink(large).orElseThrow();
        assertNotEquals(usual.after(), earlier.after());
        assertTrue(earlier.operationsAfter() < earlier.operationsBefore());
        assertTrue(large.result().failsLike(buggy.play(earlier.after(), Journal.NOBODY)));
    }

    /** No message is lost by its number, so the stored scenario is the last candidate, which has failed once. */
    @Tag("slow")
    @Test
    void aScenarioThatFailsOnlyOnceIsNotGiven() {
        Player buggy = Specimen.compiled().player("broadcast_sent_once");
        Player correct = Specimen.compiled().player("gossip_everything");
        RecordedRun large = RecordedRun.of(Scripts.parse(Scripts.scenario("""
                test -w broadcast --nodes n0,n1
                ----
                1 s  cut n0 | n1
                2 s  n0 broadcast 0
                3 s  n0 broadcast 1
                5 s  heal
                30 s  n1 read nil :final?
                """)), buggy);
        AtomicInteger left = new AtomicInteger();
        assertTrue(Shrinks.by(buggy).followedBy((_, _) -> left.incrementAndGet()).shrink(large).isPresent());
        Player flaky = new Player(buggy.nodes().madeBy(context ->
                (left.get() > 0 ? buggy : correct).nodes().create(context)), buggy.patience());
        assertTrue(Shrinks.by(flaky).followedBy((_, _) -> left.decrementAndGet()).shrink(large).isEmpty());
    }

    /** Otherwise the small scenario names a node that its test does not have, and cannot be repeated. */
    @Test
    void aFaultGoesWithItsNode() {
        Set<String> hit = new HashSet<>();
        new Shrinker(candidate -> {
            candidate.plan().faults().forEach(change -> hit.addAll(change.target().nodes()));
            hit.removeAll(candidate.settings().nodes());
            return Optional.empty();
        }, Lookahead.NONE, _ -> { }, () -> !hit.isEmpty()).shrink(Scripts.parse(Scripts.scenario("""
                test -w broadcast --nodes n0,n1,n2
                ----
                1 s  n0 broadcast 0
                2 s  begin clock {"n1" [35000 107]}
                3 s  pause n2
                4 s  cut n0 n1 | n2
                """)), NO_PROOF);
        assertEquals(Set.of(), hit);
    }

    @Test
    void ofKillsThatEndTogetherOnlyTheNeededOneStays() {
        TestOptions small = new Shrinker(candidate -> candidate.plan().faults().stream()
                .filter(change -> change.target().nodes().contains("n1")).findAny().map(_ -> NO_PROOF),
                Lookahead.NONE, _ -> { }, () -> false).shrink(Scripts.parse(Scripts.scenario("""
                test -w broadcast --nodes n0,n1,n2
                ----
                1 s  kill n0
                2 s  kill n1
                3 s  kill n2
                4 s  restart
                """)), NO_PROOF);
        assertEquals(List.of(List.of("n1"), List.of()),
                small.plan().faults().stream().map(change -> change.target().nodes()).toList());
    }

    @Test
    void stopsWhenItsBudgetIsUsedUp() {
        List<TestOptions> tried = new ArrayList<>();
        TestOptions large = Specimen.in("broken").getFirst().conviction().scenario();
        assertEquals(large, new Shrinker(candidate -> {
            tried.add(candidate);
            return Optional.empty();
        }, Lookahead.NONE, _ -> { }, () -> tried.size() >= 5).shrink(large, NO_PROOF));
        assertEquals(5, tried.size());
    }
}
