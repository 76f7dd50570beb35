package bench.search.shrink;

import module java.base;
import bench.base.Deadline;
import bench.engine.CostModel;
import bench.run.TestOptions;
import bench.run.result.RunResult;

/**
 * Limits how long a failure is shrunk: by an amount of work, by a deadline, or by both. Work is the
 * processor time that a {@link CostModel} calculates from what the nodes did, so it is the same on every machine.
 *
 * <p>One budget pays for all the shrinking of a failure. Each phase works with a <i>part</i> of it, so that something
 * is left for the next one.
 */
public final class ShrinkBudget {
    /** This many candidates are tried however much work they take, so that slow nodes get some shrinking, too. */
    private static final int MIN_CANDIDATES = 3;

    /** The budget pays for this many candidates whose nodes loop or hang until a watchdog stops them. */
    private static final int MAX_STOPPED_RUNS = 3;

    /**
     * Some bugs need a certain size, such as a number of writes. Finding that size within a factor of two costs about
     * as much as this many runs of the original test.
     */
    private static final int SIZE_SEARCH_RUNS = 6;

    private final CostModel costs;
    private final Optional<Deadline> deadline;

    /** Infinite if there is only a deadline. */
    private final double limitMillis;

    /** The budget of which this is a part, if it is one. */
    private final Optional<ShrinkBudget> whole;

    private double spentMillis;

    private ShrinkBudget(
            CostModel costs, Optional<Deadline> deadline, double limitMillis, Optional<ShrinkBudget> whole) {
        this.costs = costs;
        this.deadline = deadline;
        this.limitMillis = limitMillis;
        this.whole = whole;
    }

    /** Returns a budget that allows any amount of work until a deadline. */
    public static ShrinkBudget until(Deadline deadline, CostModel costs) {
        return new ShrinkBudget(costs, Optional.of(deadline), Double.POSITIVE_INFINITY, Optional.empty());
    }

    /** Returns a budget with the work of a passing search. It also ends when the user's time limit is over. */
    public static ShrinkBudget ofWork(CostModel costs, Optional<Deadline> deadline) {
        return new ShrinkBudget(costs, deadline, costs.wholeSearchMillis(), Optional.empty());
    }

    /** Returns a part with this fraction of the work that is left. */
    public ShrinkBudget fractionOfRest(double fraction) {
        return part(fraction * (limitMillis - spentMillis));
    }

    /**
     * Returns the part for a failure that many candidates will repeat. It is small, because the user waits for the
     * trace, and more work would rarely give a smaller run.
     */
    ShrinkBudget partForCommonFailure(RunResult failure) {
        if (Double.isInfinite(limitMillis)) {
            return this; // the user has said how long they want to wait
        }
        double sizeSearchMillis = failure.test().rules().shrinksSizes() ? SIZE_SEARCH_RUNS * costs.millis(failure) : 0;
        return part(Math.max(costs.shrinkBudgetMillis(), sizeSearchMillis));
    }

    private ShrinkBudget part(double wantedMillis) {
        double millis = Math.max(0, Math.min(wantedMillis, limitMillis - spentMillis));
        return new ShrinkBudget(costs, deadline, millis, Optional.of(this));
    }

    void charge(RunResult run) {
        boolean hasWaitedForWatchdog = run.wasStopped() && !run.wasCutShort();
        spend(hasWaitedForWatchdog ? costs.shrinkBudgetMillis() / MAX_STOPPED_RUNS : costs.workMillis(run));
    }

    /** Charges for a run that has left no result. */
    void chargeEstimate(TestOptions options) {
        spend(costs.millis(options));
    }

    private void spend(double millis) {
        spentMillis += millis;
        if (whole.isPresent()) {
            whole.get().spend(millis);
        } else if (deadline.isPresent()) {
            deadline.get().countWork(millis);
        }
    }

    /** Whether more than this fraction of the work is spent. Never true if there is only a deadline. */
    boolean hasSpent(double fraction) {
        return spentMillis > fraction * limitMillis;
    }

    /** Whether a search that has tried this many candidates must end. */
    boolean isUsedUp(int triedCandidates) {
        boolean isOutOfWork = triedCandidates >= MIN_CANDIDATES && spentMillis > limitMillis;
        return isOutOfTime() || isOutOfWork;
    }

    public boolean isOutOfTime() {
        return deadline.isPresent() && deadline.get().hasPassed();
    }
}
