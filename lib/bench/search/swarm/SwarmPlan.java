package bench.search.swarm;

import module java.base;
import bench.run.TestOptions;
import bench.search.swarm.BudgetSlice.Position;

/**
 * The runs of a search, in order. Run <i>i</i> depends only on the official test, its seed, the kind of node and
 * <i>i</i>. After its last run, the plan begins again with other random numbers.
 *
 * @param earlyRuns how many of them come before the official run on the search's own seed
 */
public record SwarmPlan(TestOptions official, List<PlannedRun> runs, int earlyRuns) {

    /** An official run that costs more, like those of levels 2, 5 and 6, delays a failure that short runs show. */
    private static final double LONG_RUN_MILLIS = 3_000;

    /** What the runs before it may cost, as a share of it. So a failure that only it shows comes little later. */
    private static final double EARLY_SHARE = 0.05;

    /** @param stream the number of its stream of random numbers */
    public record PlannedRun(RunKind kind, int stream) {}

    static SwarmPlan of(TestOptions official, List<BudgetSlice> table, WorkBudget budget) {
        List<BudgetSlice> slices = joinEqualKinds(table);
        List<RunKind> early = grant(slices, Set.of(Position.EARLY), List.of(), budget);
        List<RunKind> rest = grant(slices, Set.of(Position.FIRST, Position.LAST), List.of(), budget);
        List<RunKind> larger = Stream.concat(early.stream(), rest.stream()).filter(RunKind::isLarger).toList();
        List<RunKind> all = new ArrayList<>(grant(slices, Set.of(Position.MAIN), larger, budget));
        int firstRound = (int) all.stream().distinct().count();
        all.addAll(firstRound, early);
        all.addAll(rest);

        // Runs keep their streams when they move to the front, as released seeds need.
        List<RunKind> first =
                slices.stream()
                        .filter(slice -> slice.position() == Position.FIRST)
                        .flatMap(slice -> slice.kinds().stream())
                        .toList();
        List<PlannedRun> runs =
                IntStream.range(0, all.size())
                        .mapToObj(i -> new PlannedRun(all.get(i), i))
                        .sorted(Comparator.comparing(run -> !first.contains(run.kind)))
                        .toList();
        double millis = budget.costs.millis(official);
        return new SwarmPlan(
                official,
                runs,
                millis <= LONG_RUN_MILLIS
                        ? 0
                        : budget.countWithin(EARLY_SHARE * millis, runs.stream().map(PlannedRun::kind).toList()));
    }

    /** Two entries can come to the same test, as with {@code --key-count 1}. They then have one cap and one account. */
    private static List<BudgetSlice> joinEqualKinds(List<BudgetSlice> table) {
        Map<TestOptions, RunKind> joined =
                table.stream()
                        .flatMap(slice -> slice.kinds().stream())
                        .collect(Collectors.toMap(RunKind::test, kind -> kind, RunKind::join));
        return table.stream()
                .map(slice ->
                        new BudgetSlice(
                                slice.position(),
                                slice.split(),
                                slice.effort(),
                                slice.kinds().stream().map(kind -> joined.get(kind.test())).toList()))
                .toList();
    }

    private static List<RunKind> grant(
            List<BudgetSlice> slices, Set<Position> at, List<RunKind> others, WorkBudget budget) {
        return slices.stream()
                .filter(slice -> at.contains(slice.position()))
                .flatMap(slice -> budget.grant(slice, others).stream())
                .toList();
    }

    /** How many runs a whole search has. */
    public int size() {
        return runs.size();
    }

    /** The kind of the run with this index, from 0. */
    public RunKind kind(int index) {
        return runs.get(index % size()).kind;
    }

    public TestOptions run(int index) {
        int stream = index < size() ? runs.get(index).stream : index;
        long seed = new SplittableRandom(official.seed()).nextLong() + stream;
        return kind(index).draw().apply(new SplittableRandom(seed));
    }
}
