package bench.search.swarm;

import module java.base;
import bench.engine.CostModel;
import bench.rules.Rule;
import bench.run.TestOptions;

/**
 * How much work is left for each test of a {@link SwarmPlan}. A plan assumes nodes that send few messages, and one that
 * sends its whole state to every peer can cost fifty times as much. It then gets fewer runs of each test. The work
 * is counted in messages, so a seed gives the same runs on every machine.
 */
final class WorkBudget {

    /** Runs vary around their estimate. With this much room, a node that sends few messages gets all of its runs. */
    private static final double TOLERANCE = 1.25;

    /**
     * A test gets this many of its runs whatever they cost. A long partition has few runs, each of which may miss the
     * bug, and they are expensive just for the nodes that retry.
     */
    private static final int FEWEST_RUNS = 6;

    /** Drawn sizes differ a hundredfold, so the first run may cost as much as all were meant to. */
    private static final int FEWEST_WIDE_RUNS = 3;

    // The threads that play runs read both maps.
    private final Map<TestOptions, Integer> runs = new ConcurrentHashMap<>();
    private final Map<TestOptions, Double> millisLeft = new ConcurrentHashMap<>();

    /** A test with a cap keeps its whole share of the work, so a costly node loses no runs to the cap. */
    WorkBudget(SwarmPlan plan, RunsPerWorkload mix, CostModel costs) {
        plan.tests().forEach(test -> millisLeft.merge(test, TOLERANCE * costs.millis(test), Double::sum));
        double share = costs.searchMillis() * plan.official().newWorkload().searchEffort() / mix.tests().size();
        mix.maxRuns().keySet().forEach(test ->
                millisLeft.merge(test, TOLERANCE * share * Collections.frequency(mix.tests(), test), Math::max));
    }

    /** Once this is false for a test, it stays false. */
    boolean allows(TestOptions test) {
        return runs.getOrDefault(test, 0) < (test.follows(Rule.SHRINK_SIZES) ? FEWEST_WIDE_RUNS : FEWEST_RUNS)
                || millisLeft.get(test) > 0;
    }

    /** @param millis the cost of a run that was drawn from this test */
    void charge(TestOptions test, double millis) {
        runs.merge(test, 1, Integer::sum);
        millisLeft.merge(test, -millis, Double::sum);
    }
}
