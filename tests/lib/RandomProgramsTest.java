import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs seeded random programs on the helper. {@link RandomProgram} says what each call must do. */
@Tag("quick")
class RandomProgramsTest {

    private static final int SEEDS = 60;

    /** Longer than any program takes. */
    private static final long RUN_MILLIS = 3_000;

    @Test
    void everyCallDoesWhatTheModelSays() {
        Set<RandomProgram.Outcome> outcomes = EnumSet.noneOf(RandomProgram.Outcome.class);
        for (int seed = 1; seed <= SEEDS; seed++) {
            LoopbackNetwork network = new LoopbackNetwork();
            RandomProgram program = new RandomProgram(seed, network);
            HandHeldNode node = HandHeldNode.started(program::start);
            for (long millis = 0; millis < RUN_MILLIS && !program.hasEnded(); millis++) {
                node.pass(1);
                network.deliver(node);
            }
            assertEquals(List.of(), program.violations(node.logged()), "seed " + seed);
            outcomes.addAll(program.outcomes());
        }
        assertEquals(EnumSet.allOf(RandomProgram.Outcome.class), outcomes, "the programs reach every outcome");
    }
}
