package bench.verify;

import module java.base;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.shrink.CounterexampleSearch;
import bench.search.shrink.ShrinkResult;
import bench.verify.TestSpec.Policy;

/**
 * A failing run, and the smallest scenario that was found to fail in the same way. Shrinking gets a fixed amount of
 * work, and stops earlier if the user has set a time limit.
 *
 * @param original     the run that failed first
 * @param shrunk       the smaller scenario; empty if the run was not shrunk, or if no scenario repeats its failure
 * @param mayBeSmaller whether more time would probably give a smaller scenario
 * @param isOutOfTime  whether shrinking has used up the {@link TestSpec#shrinkTime}
 */
public record Counterexample(
        RunResult original, Optional<ShrinkResult> shrunk, boolean mayBeSmaller, boolean isOutOfTime) {

    /** A counterexample with more operations than this is worth more time with {@code --shrink}. */
    private static final int FEW_OPERATIONS = 5;

    /** Shrinks a failing run with the given search, and then tries to give it small keys and values. */
    public static Counterexample of(TestSpec spec, RunResult run, CounterexampleSearch search) {
        Optional<ShrinkResult> shrunk = search.shrink();
        boolean isSmallEnough = shrunk.isPresent() && shrunk.get().operationsAfter() <= FEW_OPERATIONS;
        boolean mayBeSmaller = search.isBudgetUsedUp() && !isSmallEnough;

        boolean isOutOfTime = search.isOutOfTime();
        if (!isOutOfTime) {
            shrunk = shrunk.map(search::withSmallNumbers);
        }
        return new Counterexample(run, shrunk, mayBeSmaller, isOutOfTime);
    }

    /** Whether a test automatically shrinks this simulated run. This is the only place that decides it. */
    public static boolean shouldShrink(TestSpec spec, RunResult run) {
        if (!run.ending().isFailure() || run.operations() == 0) {
            return false;
        }
        if (run.wasStopped()) {
            return false; // a node loops, hangs or floods, so each replay would take as long again
        }
        return !isRequestedAsItIs(spec, run) && !isExplainedByProfile(spec, run) && !spec.testsElectionsAfter(run);
    }

    /**
     * Whether the user wants to see exactly this run, and not a smaller one. That holds for a scenario, for a run that
     * is named by its seed (except at a level), and for a run under a debugger. A command such as {@code --shrink} also
     * needs the whole run, because it does the shrinking itself.
     */
    private static boolean isRequestedAsItIs(TestSpec spec, RunResult run) {
        boolean isScenario = run.test().hasPlan();
        boolean isNamedBySeed = spec.policy() == Policy.SEEDED && spec.level().isEmpty();
        return isScenario || isNamedBySeed || spec.policy() == Policy.DEBUG || spec.asksForShrink();
    }

    /**
     * Whether the run only exceeds a limit, in a way that its cost profile explains better than a small run would.
     * For example, a run of two operations also exceeds a limit on messages per operation, but does not show why.
     */
    private static boolean isExplainedByProfile(TestSpec spec, RunResult run) {
        if (!run.cause().isOnlyLimits()) {
            return false;
        }
        boolean hasLimitOnAverage = run.test().limits().haveAverages();
        boolean hasOfficialOptions = run.test().identity().equals(spec.options().identity());
        return hasLimitOnAverage || hasOfficialOptions;
    }

    /** Returns the options of the smallest run that shows the failure. */
    public TestOptions smallestOptions() {
        return shrunk.map(ShrinkResult::after).orElse(original.test());
    }

    /** Whether a replay fails in the same way as the original run. */
    public boolean isReproducedBy(RunResult replay) {
        return original.failsLike(replay);
    }
}
