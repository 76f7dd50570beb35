package bench.verify;

import module java.base;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.shrink.CounterexampleSearch;
import bench.search.shrink.ShrinkResult;

/**
 * A failing run, as small as a fixed amount of work could make it.
 *
 * @param mayBeSmaller whether more time would probably help
 */
public record Counterexample(RunResult original, Optional<ShrinkResult> shrunk, boolean mayBeSmaller) {

    /** A counterexample with more operations is worth more time with {@code --shrink}. */
    private static final int FEW_OPERATIONS = 5;

    static Counterexample of(RunResult run, CounterexampleSearch search) {
        Optional<ShrinkResult> shrunk = canBeShrunk(run) ? search.shrink() : Optional.empty();
        return new Counterexample(run, shrunk,
                search.isOver() && shrunk.stream().allMatch(result -> result.operationsAfter() > FEW_OPERATIONS));
    }

    /**
     * Each replay of a node that had to be stopped would take as long again. And a few operations exceed a limit on an
     * average, too, and explain nothing.
     */
    static boolean canBeShrunk(RunResult run) {
        return !run.wasStopped() && run.operations() > 0
                && (!run.cause().isOnlyLimits() || !run.test().limits().haveAverages());
    }

    /** The test that shows the failure. */
    public TestOptions test() {
        return shrunk.map(ShrinkResult::after).orElse(original.test());
    }

    public boolean isShownBy(RunResult replay) {
        return shrunk.isPresent() || original.failsLike(replay);
    }
}
