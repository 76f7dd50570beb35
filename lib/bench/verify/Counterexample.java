package bench.verify;

import module java.base;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.shrink.CounterexampleSearch;
import bench.search.shrink.ShrinkResult;

/**
 * A failing run of a search, as small as a fixed amount of work could make it.
 *
 * @param failedAgain  whether it was seen to fail without other runs beside it
 * @param mayBeSmaller whether more time would probably help
 */
public record Counterexample(RunResult original, Optional<ShrinkResult> shrunk, boolean failedAgain,
                             boolean mayBeSmaller) {

    /** A counterexample with more operations is worth more time with {@code --shrink}. */
    private static final int FEW_OPERATIONS = 5;

    static Counterexample of(RunResult run, CounterexampleSearch search) {
        // A few operations exceed a limit on an average, too, and explain nothing.
        boolean isWorthShrinking = !run.isRunaway()
                && (!run.cause().isOnlyLimits() || !run.test().limits().haveAverages());
        if (!isWorthShrinking || !search.failsAgain()) {
            return new Counterexample(run, Optional.empty(), false, isWorthShrinking);
        }
        Optional<ShrinkResult> shrunk = search.quickly();
        return new Counterexample(run, shrunk, true,
                search.isOver() && shrunk.stream().allMatch(result -> result.shrinkableOperations() > FEW_OPERATIONS));
    }

    /** The test that shows the failure. */
    public TestOptions test() {
        return shrunk.map(ShrinkResult::after).orElse(original.test());
    }

    public boolean isShownBy(RunResult replay) {
        return failedAgain || original.failsLike(replay);
    }
}
