package bench.search.swarm;

import module java.base;
import bench.run.TestOptions;
import bench.search.CostModel;

/**
 * The runs of a search, in order. Run <i>i</i> depends only on the official test, its seed, the kind of node and
 * <i>i</i>. Each test of the mix gets the same share of the work, so a cheap one runs more often. The official test
 * comes last, on other seeds.
 *
 * @param tests what the runs are drawn from, one for each run
 */
public record SwarmPlan(TestOptions official, List<TestOptions> tests) {

    /** Whatever its bug is, a node that passes half of the official runs passes five of them once in 32 tries. */
    private static final int MORE_OFFICIAL_RUNS = 4;
    private static final double MILLIS_OF_OFFICIAL_RUNS = 30_000;

    /** Tests that cost more than their share run once, until the mix has cost this many times its budget. */
    private static final int MOST_BUDGETS = 2;
    private static final int FEWEST_RUNS = 2;

    /** Seeds are short, because people type them. */
    private static final int SEEDS = 1_000_000;

    /** @param position from 0 to 1: where in the search this run of the test belongs */
    private record Slot(TestOptions test, double position) {
    }

    public static SwarmPlan of(TestOptions official, List<TestOptions> mix, CostModel costs) {
        double share = costs.searchMillis() / mix.size();
        List<TestOptions> ordered = mix.stream().flatMap(test -> slots(test, (int) (share / costs.millis(test))))
                .sorted(Comparator.comparingDouble(Slot::position)).map(Slot::test).toList();
        int affordable = countWithin(MOST_BUDGETS * costs.searchMillis(), ordered, costs);
        long officialRuns = Math.min(MORE_OFFICIAL_RUNS, (long) (MILLIS_OF_OFFICIAL_RUNS / costs.millis(official)));
        return new SwarmPlan(official, Stream.concat(ordered.stream().limit(Math.max(FEWEST_RUNS, affordable)),
                Stream.generate(() -> official).limit(officialRuns)).toList());
    }

    /** Spreads the runs of a test evenly. One that costs more than its share waits until others have had a chance. */
    private static Stream<Slot> slots(TestOptions test, int count) {
        return count == 0 ? Stream.of(new Slot(test, 0.5))
                : IntStream.range(0, count).mapToObj(i -> new Slot(test, (double) i / count));
    }

    /** How many of the first tests cost no more than this together. */
    static int countWithin(double millis, List<TestOptions> tests, CostModel costs) {
        return (int) tests.stream().gather(Gatherers.scan(() -> 0.0, (sum, test) -> sum + costs.millis(test)))
                .takeWhile(sum -> sum <= millis).count();
    }

    /** The run with this index, from 0. After its last test, the plan begins again with other draws. */
    public TestOptions run(int index) {
        RandomGenerator random = new SplittableRandom(new SplittableRandom(official.seed()).nextLong() + index);
        return RunsPerWorkload.vary(tests.get(index % tests.size()), official, random).withSeed(random.nextInt(SEEDS));
    }
}
