package bench.verify;

import module java.base;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.shrink.CounterexampleSearch;
import bench.search.shrink.ShrinkResult;
import bench.verify.TestSpec.Policy;

/**
 * A failing run, as small as a fixed amount of work could make it within the user's time limit.
 *
 * @param mayBeSmaller whether more time would probably help
 * @param isOutOfTime  whether shrinking has used up the {@link TestSpec#shrinkTime}
 */
public record Counterexample(
        RunResult original, Optional<ShrinkResult> shrunk, boolean mayBeSmaller, boolean isOutOfTime) {

    /** A counterexample with more operations is worth more time with {@code --shrink}. */
    private static final int FEW_OPERATIONS = 5;

    public static Counterexample of(TestSpec spec, RunResult run, CounterexampleSearch search) {
        Optional<ShrinkResult> shrunk = search.shrink();
        boolean mayBeSmaller =
                search.isOver() && shrunk.stream().allMatch(result -> result.operationsAfter() > FEW_OPERATIONS);
        // A seed gives the same stored runs in every release, and the shrunk run is one of them.
        boolean keepsNumbers = spec.policy() == Policy.SEEDED;
        boolean isOutOfTime = search.isOutOfTime();
        if (!keepsNumbers && !isOutOfTime) {
            shrunk = shrunk.map(search::withSmallNumbers);
        }
        return new Counterexample(run, shrunk, mayBeSmaller, isOutOfTime);
    }

    /** Whether a test shrinks this run of the simulator by itself. This is the only place that decides it. */
    public static boolean getsShrunk(TestSpec spec, RunResult run) {
        // Somebody who names a run by its seed or its scenario gets to see that run, except at a level.
        boolean isNamed =
                run.test().hasPlan()
                        || spec.policy() == Policy.SEEDED && spec.level().isEmpty()
                        || spec.policy() == Policy.DEBUG
                        || spec.asksForShrink();
        // The profile explains an exceeded limit. A few operations exceed one on an average, too, and explain nothing.
        boolean needsProfile =
                run.cause().isOnlyLimits()
                        && (run.test().limits().haveAverages()
                                || run.test().identity().equals(spec.options().identity()));
        // Each replay of a node that had to be stopped would take as long again.
        return run.ending().isFailure()
                && run.operations() > 0
                && !isNamed
                && !needsProfile
                && !run.wasStopped()
                && !spec.testsElectionsAfter(run);
    }

    /** The test that shows the failure. */
    public TestOptions test() {
        return shrunk.map(ShrinkResult::after).orElse(original.test());
    }

    public boolean isShownBy(RunResult replay) {
        return original.failsLike(replay);
    }
}
