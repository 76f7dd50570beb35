import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.Journal;
import bench.run.Plan;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.shrink.DeliveryTimes;
import bench.search.shrink.Evidence;
import bench.search.shrink.WitnessSlices;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The operations that prove a failure say where to look for its cause. */
class WitnessSlicesTest {

    static List<Specimen> broken() {
        return Specimen.in("broken");
    }

    @Test
    void theFirstGuessAtALostValueHasItsBroadcastAndOneRead() {
        Specimen broken = Specimen.of(Shell.home().resolve("tests/broken/broadcast_sent_once.java"));
        TestOptions first = guesses(broken).getFirst();
        assertEquals(
                List.of("broadcast", "read"),
                first.plan().calls().stream().map(call -> call.invocation().f()).toList());
        assertEquals(5, first.settings().nodes().size());
    }

    @Tag("slow")
    @Test
    void oneOfTheFirstThreeShowsMostBugs() {
        List<Specimen> missed =
                broken().stream()
                        .filter(broken ->
                                guesses(broken).stream()
                                        .limit(3)
                                        .noneMatch(guess ->
                                                Specimen.crimes(
                                                                Specimen.compiled()
                                                                        .run(broken.name(), guess, Journal.NOBODY)
                                                                        .verdicts())
                                                        .contains(broken.crime())))
                        .toList();
        assertTrue(2 * missed.size() < broken().size(), missed::toString);
    }

    /** Otherwise a guess could ask more of a node than the run did, such as a final read without quiet before it. */
    @Tag("slow")
    @ParameterizedTest
    @MethodSource("broken")
    void eachGuessIsAPartOfTheRunAndNoSmallerThanTheLast(Specimen broken) {
        Plan whole = broken.conviction().scenario().plan();
        Set<Plan.Call> calls = new HashSet<>(whole.calls());
        int before = 0;
        for (TestOptions guess : guesses(broken)) {
            Plan part = guess.plan();
            assertTrue(calls.containsAll(part.calls()));
            assertTrue(part.calls().size() >= before);
            assertEquals(whole.finalNanos() == Long.MAX_VALUE, part.finalNanos() == Long.MAX_VALUE);
            assertEquals(faultsAt(part.finalNanos(), whole), faultsAt(part.finalNanos(), part));
            before = part.calls().size();
        }
    }

    /** Whether any goes on at this time. */
    private static boolean faultsAt(long nanos, Plan plan) {
        return nanos < Long.MAX_VALUE
                && plan.faults().stream()
                                .filter(change -> change.nanos() <= nanos)
                                .mapToInt(change -> change.begins() ? 1 : -1)
                                .sum()
                        > 0;
    }

    private static List<TestOptions> guesses(Specimen broken) {
        Specimen.Conviction conviction = broken.conviction();
        RunResult run = conviction.run().outcome();
        TestOptions scenario = conviction.scenario();
        return WitnessSlices.of(scenario, Evidence.of(scenario, run, run.cause(), () -> DeliveryTimes.NONE)).toList();
    }
}
