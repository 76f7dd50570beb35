package bench.search.shrink;

import bench.run.TestOptions;

/**
 * A failing run before and after shrinking, both as tests with a plan.
 *
 * @param runs how many candidates were tried
 */
public record ShrinkResult(TestOptions before, TestOptions after, int runs) {

    /** How many operations are left that more shrinking could remove. */
    public int shrinkableOperations() {
        return Fairness.shrinkablePart(after).plan().calls().size();
    }
}
