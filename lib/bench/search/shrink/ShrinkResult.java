package bench.search.shrink;

import bench.run.TestOptions;

/**
 * A failing run before and after shrinking, both as tests with a plan.
 *
 * @param retries how many calls afterwards only repeat the last request of a quiet run
 * @param runs    how many candidates were tried
 */
public record ShrinkResult(TestOptions before, TestOptions after, int retries, int runs) {

    /** Final reads count, but not a longer final phase, which follows from the other operations. */
    public int operationsBefore() {
        return ScenarioRepair.shrinkablePart(before).plan().calls().size() - retries;
    }

    public int operationsAfter() {
        return ScenarioRepair.shrinkablePart(after).plan().calls().size() - retries;
    }
}
