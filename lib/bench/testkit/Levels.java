package bench.testkit;

import module java.base;
import bench.course.Catalogue;

/**
 * JUnit assertions that run the same test as {@code maelstrom challenge}, in the simulator. For example,
 * {@code Levels.assertPasses("3c", "broadcast.java")}.
 */
public final class Levels {

    private Levels() {}

    /** Asserts that a program passes a level such as {@code 3c} in the simulator, with the seed 1. */
    public static void assertPasses(String level, String program) {
        assertPasses(level, program, 1);
    }

    /**
     * Asserts that a program passes the official run and the randomized runs that this seed decides, and keeps these
     * invariants in all of them.
     */
    public static void assertPasses(String level, String program, long seed, Invariant... invariants) {
        TestAssertion.SpecFactory factory =
                builder -> Catalogue.require(level).benchSpec(builder.context(), program, seed);
        TestAssertion.assertPasses(
                factory, List.of(invariants), "%s does not pass level %s.".formatted(program, level));
    }
}
