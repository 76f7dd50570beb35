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
 * @param earlyRunCount how many of the first runs are made before the official run. This is 0 unless that run is costly
 */
public record SwarmPlan(TestOptions official, List<PlannedRun> runs, int earlyRunCount) {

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

    /** @param stream selects the stream of random numbers from which the run's options are drawn */
    public record PlannedRun(RunKind kind, int stream) {}

    /** Turns the slices of a budget into runs. The budget is credited with the work of these runs. */
    static SwarmPlan of(TestOptions official, List<BudgetSlice> table, WorkBudget budget) {
        List<BudgetSlice> slices = mergeEqualKinds(table);
        List<RunKind> kinds = grantAll(slices, budget);
        List<PlannedRun> runs = withFirstSlicesInFront(kinds, slices);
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
     * Returns the kind of each run that the budget pays for: one round of the main kinds, the {@code EARLY} slices, the
     * other main runs, and then the remaining slices.
     */
    private static List<RunKind> grantAll(List<BudgetSlice> slices, WorkBudget budget) {
        List<RunKind> noOtherRuns = List.of();
        List<RunKind> early = grant(slices, Set.of(Position.EARLY), noOtherRuns, budget);
        List<RunKind> remaining = grant(slices, Set.of(Position.FIRST, Position.LAST), noOtherRuns, budget);
        List<RunKind> larger = Stream.concat(early.stream(), remaining.stream()).filter(RunKind::isLarger).toList();
        List<RunKind> main = grant(slices, Set.of(Position.MAIN), larger, budget);

        List<RunKind> kinds = new ArrayList<>(main);
        int firstRoundLength = (int) main.stream().distinct().count();
        kinds.addAll(firstRoundLength, early);
        kinds.addAll(remaining);
        return kinds;
    }

    /** Returns the runs of the slices at these positions; see {@link WorkBudget#grant}. */
    private static List<RunKind> grant(
            List<BudgetSlice> slices, Set<Position> positions, List<RunKind> otherRuns, WorkBudget budget) {
        List<RunKind> granted = new ArrayList<>();
        for (BudgetSlice slice : slices) {
            if (positions.contains(slice.position())) {
                granted.addAll(budget.grant(slice, otherRuns));
            }
        }
        return granted;
    }

    /**
     * Gives each run its index as its stream of random numbers, and then moves the runs of the {@code FIRST} slices to
     * the front. Released seeds depend on these runs keeping their streams when they move.
     */
    private static List<PlannedRun> withFirstSlicesInFront(List<RunKind> kinds, List<BudgetSlice> slices) {
        List<RunKind> firstKinds =
                slices.stream()
                        .filter(slice -> slice.position() == Position.FIRST)
                        .flatMap(slice -> slice.kinds().stream())
                        .toList();

        List<PlannedRun> front = new ArrayList<>();
        List<PlannedRun> back = new ArrayList<>();
        for (int stream = 0; stream < kinds.size(); stream++) {
            PlannedRun run = new PlannedRun(kinds.get(stream), stream);
            if (firstKinds.contains(run.kind)) {
                front.add(run);
            } else {
                back.add(run);
            }
        }
        return Stream.concat(front.stream(), back.stream()).toList();
    }

    private static int countEarlyRuns(TestOptions official, List<PlannedRun> runs, WorkBudget budget) {
        double officialMillis = budget.costs.millis(official);
        if (officialMillis <= COSTLY_RUN_MILLIS) {
            return 0;
        }
        List<RunKind> kinds = runs.stream().map(PlannedRun::kind).toList();
        return budget.countAffordable(EARLY_RUNS_FRACTION * officialMillis, kinds);
    }

    /** Returns how many runs a whole search has. */
    public int size() {
        return runs.size();
    }

    /** Returns the kind of the run with this index, from 0. The index may go beyond the plan's size. */
    public RunKind kind(int index) {
        return runs.get(index % size()).kind;
    }

    /** Draws the options of the run with this index, from 0. The same index always gives the same options. */
    public TestOptions drawOptions(int index) {
        int stream = index < size() ? runs.get(index).stream : index;
        long seed = new SplittableRandom(official.seed()).nextLong() + stream;
        return kind(index).draw().apply(new SplittableRandom(seed));
    }
}
