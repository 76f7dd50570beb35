package bench.verify;

import module java.base;
import bench.report.RunReport;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.shrink.ShrinkResult;
import bench.search.why.RaceDiagnosis.Race;
import bench.verify.TestSpec.Policy;

/**
 * A failing run, and the explained replay of the smallest scenario that was found to fail in the same way.
 *
 * @param original the run that failed first
 * @param replay   the run of the smaller scenario, or else of the original options
 * @param race     present if the replay fails only when threads stall
 */
public record Counterexample(RunResult original, Shrinking shrinking, RunReport replay, Optional<Race> race) {

    /**
     * What shrinking has achieved.
     *
     * @param result       the smaller scenario; empty if the run was not shrunk, or if no scenario repeats its failure
     * @param toRemember   the scenario that later tests repeat. It is the smaller one, unless that names single stalls
     *                     by their source lines, which any edit of the program moves
     * @param mayBeSmaller whether a larger budget would probably give a smaller scenario
     * @param isOutOfTime  whether shrinking has used up the {@link TestSpec#timeLimitOfShrinking}
     */
    public record Shrinking(
            Optional<ShrinkResult> result,
            Optional<TestOptions> toRemember,
            boolean mayBeSmaller,
            boolean isOutOfTime) {
        public static final Shrinking NONE = new Shrinking(Optional.empty(), Optional.empty(), false, false);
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

    /** Returns the smaller scenario, if there is one. */
    public Optional<ShrinkResult> shrunk() {
        return shrinking.result;
    }

    /** Whether the replay has failed in the same way as the original run. */
    public boolean isReproduced() {
        return original.failsLike(replay.run());
    }
}
