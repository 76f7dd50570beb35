package bench.search.shrink;

import module java.base;
import bench.engine.CostModel;
import bench.run.result.RunResult;
import bench.search.Deadline;
import bench.search.RecordedRun;

/**
 * Limits how long a failure is shrunk: by an amount of work, by a deadline in real time, or by both. Work is the
 * processor time that a {@link CostModel} estimates, so it is the same on every machine.
 */
final class ShrinkBudget {
    /** This many candidates are tried however much work they take, so that slow nodes get some shrinking, too. */
    private static final int MIN_CANDIDATES = 3;

    /** The budget pays for this many candidates whose nodes loop or hang until a watchdog stops them. */
    private static final int MAX_STOPPED_RUNS = 3;

    /**
     * Some bugs need a certain size, such as a number of writes. Finding that size within a factor of two costs about
     * as much as this many runs of the original test.
     */
    private static final int SIZE_SEARCH_RUNS = 6;

    /** The search for a size gets at most this many times the usual budget, because the user waits for the trace. */
    private static final int MAX_SIZE_SEARCH_FACTOR = 4;

    /** Most candidates miss a bug that depends on elections, so its search gets this many times the usual budget. */
    private static final int ELECTIONS_FACTOR = 3;

    /** A failed probe depends on elections, too, and each candidate that fails again runs for two minutes. */
    private static final int PROBES_FACTOR = 6;

    /** Gives the cost of a run, as a fraction of the budget before it is enlarged. */
    private final ToDoubleFunction<RunResult> costOfRun;

    private final BooleanSupplier isOutOfTime;

    /** The factor by which the budget has been enlarged, or 1. */
    private int enlargement = 1;

    private double spentFraction;

    private ShrinkBudget(ToDoubleFunction<RunResult> costOfRun, BooleanSupplier isOutOfTime) {
        this.costOfRun = costOfRun;
        this.isOutOfTime = isOutOfTime;
    }

    /** Returns a budget that allows any amount of work until a deadline. */
    static ShrinkBudget until(Deadline deadline) {
        return new ShrinkBudget(_ -> 0, deadline::hasPassed);
    }

    /** Returns a budget of work for shrinking this run. It also ends when the user's time limit is over. */
    static ShrinkBudget ofWork(RecordedRun original, CostModel costs, BooleanSupplier isOutOfTime) {
        double budgetMillis = budgetMillis(original, costs);
        ToDoubleFunction<RunResult> costOfRun =
                run -> run.wasStopped() ? 1.0 / MAX_STOPPED_RUNS : costs.millis(run) / budgetMillis;
        return new ShrinkBudget(costOfRun, isOutOfTime);
    }

    private static double budgetMillis(RecordedRun original, CostModel costs) {
        double usualMillis = costs.shrinkBudgetMillis();
        if (!original.test().rules().shrinksSizes()) {
            return usualMillis;
        }
        double sizeSearchMillis = SIZE_SEARCH_RUNS * costs.millis(original.result());
        return Math.clamp(sizeSearchMillis, usualMillis, MAX_SIZE_SEARCH_FACTOR * usualMillis);
    }

    /** Allows more work, within the same deadline, if few candidates will repeat this failure. */
    void enlargeFor(RunResult failure, boolean dependsOnElections) {
        if (failure.hasFailedProbe()) {
            enlargement = PROBES_FACTOR;
        } else if (dependsOnElections) {
            enlargement = ELECTIONS_FACTOR;
        }
    }

    void charge(RunResult run) {
        spentFraction += costOfRun.applyAsDouble(run) / enlargement;
    }

    /** Returns the work done so far, where 1 is the whole budget. Always 0 if there is only a deadline. */
    double spentFraction() {
        return spentFraction;
    }

    /** Whether a search that has tried this many candidates must end. */
    boolean isUsedUp(int triedCandidates) {
        boolean isOutOfWork = triedCandidates >= MIN_CANDIDATES && spentFraction > 1;
        return isOutOfTime() || isOutOfWork;
    }

    boolean isOutOfTime() {
        return isOutOfTime.getAsBoolean();
    }
}
