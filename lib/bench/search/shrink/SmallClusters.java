package bench.search.shrink;

import module java.base;
import bench.check.liveness.Coordination;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.RecordedRun;

/**
 * Looks for the failure of a large cluster in new runs on two or three nodes, with the same latency and faults.
 *
 * <p>Shrinking can rarely remove nodes from a large cluster, because the failure depends on the timing of a path across
 * it. But the bug itself usually needs only two nodes, and a short run on those shows it in a few steps.
 */
record SmallClusters(RunResult original, CandidateRunner runner, ShrinkBudget budget) {

    /** A cluster of up to this many nodes gives a short trace, and {@link NodeRemover} can make it smaller. */
    private static final int MAX_SMALL_NODES = 5;

    /** Each size of cluster may use this fraction of the budget. The rest is for shrinking. */
    private static final double BUDGET_FRACTION_PER_SIZE = 0.2;

    /** Without faults, this is enough for gossip to go back and forth several times. */
    private static final long SHORT_SECONDS = 2;

    /** The most runs on each cluster. The seed shifts the nodes' timers, and a bug may need one to fire in a burst. */
    private static final int MAX_SEEDS = 20;

    /** Returns a run on a small cluster that shows the same bug as the original, if one is found. */
    Optional<RecordedRun> findFailure() {
        if (!isWorthTrying()) {
            return Optional.empty();
        }
        TestOptions test = original.test();
        boolean needsMajority = test.newWorkload().coordination() == Coordination.CONSENSUS;
        double budgetFraction = 0;
        for (int size : needsMajority ? List.of(3) : List.of(2, 3)) {
            budgetFraction += BUDGET_FRACTION_PER_SIZE;
            TestOptions small = test.withNodes(test.settings().nodes().subList(0, size)).withoutLimits();
            Optional<RecordedRun> failure = trySeeds(shortened(small), /* firstSeed= */ 1, budgetFraction);
            if (failure.isPresent() && isUnrelatedToSize(failure.get().result())) {
                return failure;
            }
        }
        return Optional.empty();
    }

    /** A limit is for the whole cluster, as is a probe. A scenario or a workload file may name any of its nodes. */
    private boolean isWorthTrying() {
        TestOptions test = original.test();
        boolean isLarge = test.settings().nodes().size() > MAX_SMALL_NODES;
        boolean needsAllNodes = original.cause().isOnlyLimits() || original.hasFailedProbe();
        boolean namesNodes = test.hasPlan() || test.hasWorkloadFile() || test.hotNode().isPresent();
        return isLarge && !needsAllNodes && !namesNodes && original.failure().isEmpty();
    }

    /** Returns the next run that fails like one that was found, with the same nodes and a later seed. */
    Optional<RecordedRun> findFailureAfter(RecordedRun found) {
        return trySeeds(found.test(), found.test().seed() + 1, /* budgetFraction= */ 1);
    }

    /** Tries seeds until one fails, or until this fraction of the budget is spent. */
    private Optional<RecordedRun> trySeeds(TestOptions run, long firstSeed, double budgetFraction) {
        for (long seed = firstSeed; seed <= MAX_SEEDS; seed++) {
            if (budget.isOutOfTime() || budget.hasSpent(budgetFraction)) {
                break;
            }
            Optional<RecordedRun> failure = runner.runAndRecord(run.withSeed(seed));
            if (failure.isPresent()) {
                return failure;
            }
        }
        return Optional.empty();
    }

    /** A short run is cheaper to make and to shrink. But faults need their time, and so do a given number of writes. */
    private static TestOptions shortened(TestOptions run) {
        boolean needsItsTime = !run.nemesis().isEmpty() || run.has(TestOption.WRITES) || run.isQuietRun();
        return needsItsTime ? run : run.with(TestOption.TIME_LIMIT, Math.min(run.timeLimitSeconds(), SHORT_SECONDS));
    }

    /**
     * Whether the program works on the small cluster at all. A correct one may need its test's size, for example to
     * have a fan-out above 0, and would then lose the same values for another reason.
     */
    private boolean isUnrelatedToSize(RunResult small) {
        if (hasServerMessages(original) && !hasServerMessages(small)) {
            return false;
        }
        return original.test().isQuietRun() || runner.passes(small.test().quietRun());
    }

    private static boolean hasServerMessages(RunResult run) {
        return run.stats().serverMessagesPerOp(run.operations()) > 0;
    }
}
