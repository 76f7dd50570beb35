package bench.search.shrink;

import bench.run.TestOptions;

/**
 * A failing run before and after shrinking, both as scenarios.
 *
 * @param retries how many calls of the shrunk scenario only repeat the last request of a quiet run. They do not count
 *     as operations
 * @param runs how many candidates were tried
 * @param isOnSmallCluster whether the scenario comes from another run, which fails in the same way with few nodes
 */
public record ShrinkResult(TestOptions before, TestOptions after, int retries, int runs, boolean isOnSmallCluster) {

    public int operationsBefore() {
        return countOperations(before) - retries;
    }

    public int operationsAfter() {
        return countOperations(after) - retries;
    }

    /** Returns the combined result of this search and of a later one, which has started from this result. */
    public ShrinkResult followedBy(ShrinkResult later) {
        return new ShrinkResult(before, later.after, later.retries, runs + later.runs, isOnSmallCluster);
    }

    /**
     * Returns the size of a scenario as the user is shown it. Final reads count. A longer final phase, such as Kafka's,
     * does not, because it follows from the other operations.
     */
    static int countOperations(TestOptions scenario) {
        return ScenarioRepair.shrinkablePart(scenario).plan().calls().size();
    }
}
