import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which changes in the fate of mutants are a step back from a baseline. */
class MutantTallyTest {

    private static final Optional<String> NONE = Optional.empty();
    private static final Optional<String> KILLED = Optional.of("KILLED");
    private static final Optional<String> TIMED_OUT = Optional.of(Tally.TIMED_OUT);
    private static final Optional<String> EQUIVALENT = Optional.of("A log line is for people.");

    @TempDir private Path folder;

    @Test
    void onlyANewSurvivorIsAStepBack() throws IOException {
        assertEquals(1, status(tally(5, NONE, KILLED), tally(5, NONE, NONE)));
        assertEquals(0, status(tally(5, NONE, NONE), tally(5, NONE, KILLED)));
    }

    @Test
    void aSurvivorMayMoveToAnotherLineAndLambda() throws IOException {
        assertEquals(0, status(tally(5, NONE, NONE), tally(9, NONE, NONE)));
    }

    @Test
    void aTimeoutInEitherRunIsNoStepBack() throws IOException {
        assertEquals(0, status(tally(5, NONE, KILLED), tally(5, NONE, TIMED_OUT)));
        assertEquals(0, status(tally(5, NONE, TIMED_OUT), tally(5, NONE, NONE)));
        assertEquals(0, status(tally(5, EQUIVALENT, NONE), tally(5, EQUIVALENT, TIMED_OUT)));
    }

    @Test
    void anEquivalentMutantMustStillPass() throws IOException {
        assertEquals(1, status(tally(5, EQUIVALENT, NONE), tally(5, EQUIVALENT, KILLED)));
    }

    @Test
    void aPoorExplanationIsNoWorseThanNone() {
        Screen poor = new Screen("", 0, Set.of(), Set.of(), Set.of(), Set.of(), 500, false, true, 1, List.of());
        List<String> misses = new ExplanationTally.Case(mutant(5), poor, folder).misses();
        assertEquals(3, misses.size());
        assertTrue(ExplanationTally.UNDETECTED.containsAll(misses));
    }

    private static Mutant mutant(int line) {
        String lambda = "lambda$main$" + line;
        return Mutant.of("echo", lambda, "echo.java", line, "replaced return value with null for echo::" + lambda);
    }

    private static Tally tally(int line, Optional<String> reason, Optional<String> verdict) {
        Tally tally = new Tally("echo");
        tally.count(mutant(line), reason, NONE, verdict);
        return tally;
    }

    private int status(Tally recorded, Tally now) throws IOException {
        Path file = folder.resolve("baseline.txt");
        recorded.addTo(new Baseline(file, true), "echo");
        Baseline baseline = new Baseline(file, false);
        now.addTo(baseline, "echo");
        return baseline.report(_ -> {});
    }
}
