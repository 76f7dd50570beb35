package bench.search.swarm;

import module java.base;
import bench.run.TestOptions;
import bench.search.swarm.BudgetSlice.Position;

/**
 * The randomized runs of a search, in their order.
 *
 * <p>Run <i>i</i> depends only on the official test, its seed, the kind of node and <i>i</i>, so it is the same on
 * every machine. After its last run, the plan begins again with other random numbers, which lets a soak go on for ever.
 *
 * @param runs the kind of each run
 * @param earlyRunCount how many of the first runs are made before the official run. This is 0 unless that run is costly
 */
public record SwarmPlan(TestOptions official, List<RunKind> runs, int earlyRunCount) {

    /**
     * An official run that costs more than this, like those of levels 2, 5 and 6, would delay a failure that short runs
     * show at once. So some short runs come before it.
     */
    private static final double COSTLY_RUN_MILLIS = 3_000;

    /**
     * The early runs may cost this fraction of the official run. It is small because they delay any failure that only
     * the official run shows.
     */
    private static final double EARLY_RUNS_FRACTION = 0.05;

    /** Turns the slices of a budget into runs. The budget is credited with the work of these runs. */
    static SwarmPlan of(TestOptions official, List<BudgetSlice> table, WorkBudget budget) {
        List<BudgetSlice> slices = mergeEqualKinds(table);
        List<RunKind> runs = grantAll(slices, budget);
        return new SwarmPlan(official, runs, countEarlyRuns(official, runs, budget));
    }

    /**
     * Replaces all kinds that have the same typical test with one kind, so that they share one cap and one account in
     * the budget. For example, "brief" and "brief, one key" are equal in a test with {@code --key-count 1}.
     */
    private static List<BudgetSlice> mergeEqualKinds(List<BudgetSlice> slices) {
        Map<TestOptions, RunKind> merged = new HashMap<>();
        for (BudgetSlice slice : slices) {
            slice.kinds().forEach(kind -> merged.merge(kind.test(), kind, RunKind::merge));
        }

        List<BudgetSlice> result = new ArrayList<>();
        for (BudgetSlice slice : slices) {
            List<RunKind> kinds = slice.kinds().stream().map(kind -> merged.get(kind.test())).toList();
            result.add(new BudgetSlice(slice.position(), slice.split(), slice.effort(), kinds));
        }
        return result;
    }

    /**
     * Returns the kind of each run that the budget pays for: the {@code FIRST} slices, one round of the main kinds, the
     * {@code EARLY} slices, the other main runs, and then the {@code LAST} slices.
     */
    private static List<RunKind> grantAll(List<BudgetSlice> slices, WorkBudget budget) {
        List<RunKind> noOtherRuns = List.of();
        List<RunKind> first = grant(slices, Position.FIRST, noOtherRuns, budget);
        List<RunKind> early = grant(slices, Position.EARLY, noOtherRuns, budget);
        List<RunKind> last = grant(slices, Position.LAST, noOtherRuns, budget);
        List<RunKind> larger = Stream.of(first, early, last).flatMap(List::stream).filter(RunKind::isLarger).toList();
        List<RunKind> main = grant(slices, Position.MAIN, larger, budget);

        int firstRoundLength = (int) main.stream().distinct().count();
        List<RunKind> firstRound = main.subList(0, firstRoundLength);
        List<RunKind> laterRounds = main.subList(firstRoundLength, main.size());
        return Stream.of(first, firstRound, early, laterRounds, last).flatMap(List::stream).toList();
    }

    /** Returns the runs of the slices at this position; see {@link WorkBudget#grant}. */
    private static List<RunKind> grant(
            List<BudgetSlice> slices, Position position, List<RunKind> otherRuns, WorkBudget budget) {
        List<RunKind> granted = new ArrayList<>();
        for (BudgetSlice slice : slices) {
            if (slice.position() == position) {
                granted.addAll(budget.grant(slice, otherRuns));
            }
        }
        return granted;
    }

    private static int countEarlyRuns(TestOptions official, List<RunKind> runs, WorkBudget budget) {
        double officialMillis = budget.costs.millis(official);
        if (officialMillis <= COSTLY_RUN_MILLIS) {
            return 0;
        }
        return budget.countAffordable(EARLY_RUNS_FRACTION * officialMillis, runs);
    }

    /** Returns how many runs a whole search has. */
    public int size() {
        return runs.size();
    }

    /** Returns the kind of the run with this index, from 0. The index may go beyond the plan's size. */
    public RunKind kind(int index) {
        return runs.get(index % size());
    }

    /** Draws the options of the run with this index, from 0. The same index always gives the same options. */
    public TestOptions drawOptions(int index) {
        long seed = new SplittableRandom(official.seed()).nextLong() + index;
        return kind(index).draw().apply(new SplittableRandom(seed));
    }
}
