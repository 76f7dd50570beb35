package bench.search.shrink;

import module java.base;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;

/**
 * Proposes runs of about two rounds to replace a long run with {@code --rounds} whose probe has failed.
 *
 * <p>Usually only the last rounds cause such a failure. But the earlier rounds cannot be removed, because the nodes
 * would then have another leader and other logs. Rounds are cheap, so shrinking tries short runs with other seeds.
 */
final class FewRounds {

    /** The fraction of the budget that these runs may use. The rest is kept for shrinking the one that fails. */
    static final double BUDGET_FRACTION = 0.5;

    /** If one run in a hundred shows the bug, this many runs nearly always find it. */
    private static final int RUN_COUNT = 400;

    /** A time limit of this many fault intervals mostly gives two rounds. Some bugs need the data of a first one. */
    private static final int INTERVALS_FOR_TWO_ROUNDS = 4;

    private FewRounds() {}

    /** Returns the runs to try, which are none unless a probe has failed in a random round. */
    static List<TestOptions> replacementsFor(RunResult run) {
        TestOptions test = run.test();
        if (!run.hasFailedProbe() || test.hasPlan()) {
            return List.of();
        }
        long seconds = (long) Math.ceil(INTERVALS_FOR_TWO_ROUNDS * test.nemesisIntervalSeconds());
        TestOptions shorter = test.with(TestOption.TIME_LIMIT, seconds);
        return LongStream.rangeClosed(1, RUN_COUNT).mapToObj(shorter::withSeed).toList();
    }
}
