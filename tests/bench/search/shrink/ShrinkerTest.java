import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.Journal;
import bench.run.TestOptions;
import bench.search.shrink.Shrinker;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The run of every broken script shrinks to at most a fifth of its operations and keeps its anomaly. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ShrinkerTest {

    private static final int FIFTH = 5;
    /** Enough time for all; on an idle machine they take a few seconds. */
    private static final int MOST_RUNS = 1_000;
    /** Most scenarios are as small as can be by then. The others go on only until they are small enough. */
    private static final int USUAL_RUNS = 100;

    private final Scripts scripts = Specimen.compiled();

    static List<Specimen> broken() {
        return Specimen.in("broken");
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("broken")
    void shrinksToAFifth(Specimen broken) {
        TestOptions large = broken.conviction().scenario();
        int smallEnough = Math.max(1, operations(large) / FIFTH);
        int[] runs = {0, MOST_RUNS};
        TestOptions small = new Shrinker(candidate -> {
            runs[0]++;
            boolean shows = shows(broken, candidate);
            if (shows && operations(candidate) <= smallEnough) {
                runs[1] = USUAL_RUNS;
            }
            return shows;
        }, () -> runs[0] >= runs[1]).shrink(large);
        assertTrue(shows(broken, small));
        assertTrue(operations(small) <= smallEnough,
                operations(large) + " operations to " + operations(small));
    }

    /** Otherwise the small scenario names a node that its test does not have, and cannot be repeated. */
    @Test
    void aFaultGoesWithItsNode() {
        Set<String> hit = new HashSet<>();
        new Shrinker(candidate -> {
            candidate.plan().faults().forEach(change -> hit.addAll(change.target().nodes()));
            hit.removeAll(candidate.settings().nodes());
            return !hit.isEmpty();
        }, () -> !hit.isEmpty()).shrink(Scripts.parse(Scripts.scenario("""
                test -w broadcast --nodes n0,n1,n2
                ----
                1 s  n0 broadcast 0
                2 s  begin clock {"n1" [35000 107]}
                3 s  pause n2
                4 s  cut n0 n1 | n2
                """)));
        assertEquals(Set.of(), hit);
    }

    private static int operations(TestOptions scenario) {
        return scenario.plan().calls().size();
    }

    private boolean shows(Specimen broken, TestOptions scenario) {
        return Specimen.crimes(scripts.run(broken.name(), scenario, Journal.NOBODY).verdicts())
                .contains(broken.crime());
    }
}
