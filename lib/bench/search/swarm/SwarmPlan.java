package bench.search.swarm;

import module java.base;
import bench.engine.CostModel;
import bench.rules.Rule;
import bench.run.TestOptions;
import bench.workload.StressConfiguration;

/**
 * The runs of a search, in order. Run <i>i</i> depends only on the official test, its seed, the kind of node and
 * <i>i</i>. Each test of the mix gets the same share of the work, so a cheap one runs more often, up to its cap. The
 * {@link WideRuns} join them. The official test comes last, on other seeds, unless it is large. The runs for a majority
 * come first, because no others can show that it is missing, and a short search would not reach them.
 *
 * @param tests     what the runs are drawn from, one for each run
 * @param streams   for each run, the number of its stream of random numbers
 * @param earlyRuns how many of them come before the official run on the search's own seed
 * @param stalling  the tests of the {@link StallRuns}
 */
public record SwarmPlan(TestOptions official, List<TestOptions> tests, List<Integer> streams, int earlyRuns,
                        Set<TestOptions> stalling) {

    /** An official run that costs more, like those of levels 2, 5 and 6, delays a failure that short runs show. */
    private static final double LONG_RUN_MILLIS = 3_000;
    /** What the runs before it may cost, as a share of it. So a failure that only it shows comes little later. */
    private static final double EARLY_SHARE = 0.05;

    /** Whatever its bug is, a node that passes half of the official runs passes five of them once in 32 tries. */
    private static final int MORE_OFFICIAL_RUNS = 4;
    /** Their share of a budget. They detect nothing that denser runs miss, except for an exceeded limit. */
    private static final double REPEAT_EFFORT = 0.05;
    /** A larger official test is not repeated: the mix has denser runs, which find more for the same work. */
    private static final int MAX_REPEATED_OPERATIONS = 10_000;

    /** Tests that cost more than their share run once, until the mix has cost this many times its budget. */
    private static final int MAX_BUDGETS = 2;
    /** This gives a script about 18 runs, of which one in three detects a Raft that elects a stale leader. */
    private static final double CHAOS_EFFORT = 0.5;
    private static final int FEWEST_RUNS = 2;

    /** The shares of a budget for the {@link WideRuns}. Only nodes that are slow to start use up the first one. */
    private static final double ENDS_EFFORT = 0.6;
    private static final double DRAWS_EFFORT = 0.09;
    private static final int MAX_DRAWS = 8;

    /** Seeds are short, because people type them. */
    private static final int SEEDS = 1_000_000;

    /** @param position from 0 to 1: where in the search this run of the test belongs */
    private record Slot(TestOptions test, double position) {
    }

    public static SwarmPlan of(TestOptions official, RunsPerWorkload mix, CostModel costs) {
        List<TestOptions> all = Stream.of(usualAndWide(official, mix, costs),
                shared(mix.chaos(), Map.of(), CHAOS_EFFORT, 0, costs), RequirementRuns.of(official),
                Collections.nCopies(officialRuns(official, costs), official)).flatMap(List::stream).toList();
        List<TestOptions> leading = RequirementRuns.forMajority(official);
        List<Integer> order = IntStream.range(0, all.size()).boxed()
                .sorted(Comparator.comparing(index -> !leading.contains(all.get(index)))).toList();
        List<TestOptions> tests = order.stream().map(all::get).toList();
        double earlyMillis = costs.millis(official) > LONG_RUN_MILLIS ? EARLY_SHARE * costs.millis(official) : 0;
        return new SwarmPlan(official, tests, order, countWithin(earlyMillis, tests, costs),
                Set.copyOf(StallRuns.of(official, costs)));
    }

    private static int officialRuns(TestOptions official, CostModel costs) {
        if (official.rate() * official.timeLimitSeconds() > MAX_REPEATED_OPERATIONS) {
            return 0;
        }
        double effort = official.follows(Rule.FEW_OFFICIAL_REPEATS) && official.limits().none() ? REPEAT_EFFORT : 1;
        return Math.min(MORE_OFFICIAL_RUNS, (int) (effort * costs.searchMillis() / costs.millis(official)));
    }

    /** The ends of the ranges follow the first run of each test, whose failures are simpler. Drawn sizes come last. */
    private static List<TestOptions> usualAndWide(TestOptions official, RunsPerWorkload mix, CostModel costs) {
        WideRuns wide = new WideRuns(official);
        List<TestOptions> ends = !wide.exist() ? List.of() : within(ENDS_EFFORT, wide.toTheEnds(), costs);
        List<TestOptions> draws = !wide.exist() ? List.of()
                : within(DRAWS_EFFORT, Collections.nCopies(MAX_DRAWS, wide.typical()), costs);
        double wideMillis = Stream.concat(ends.stream(), draws.stream()).mapToDouble(costs::millis).sum();
        List<TestOptions> all = new ArrayList<>(
                shared(mix.tests(), mix.maxRuns(), official.newWorkload().searchEffort(), wideMillis, costs));
        all.addAll(Set.copyOf(all).size(), Stream.concat(StallRuns.of(official, costs).stream(), ends.stream())
                .toList());
        all.addAll(draws);
        return all;
    }

    /**
     * The runs that these tests get of one budget. A test that is listed twice gets two shares.
     *
     * @param spentMillis what other runs take of the work that costly tests may do beyond their shares
     */
    private static List<TestOptions> shared(List<TestOptions> mix, Map<TestOptions, Integer> maxRuns, double effort,
                                            double spentMillis, CostModel costs) {
        double share = costs.searchMillis() * effort / mix.size();
        List<Slot> slots = new ArrayList<>();
        for (int i = 0; i < mix.size(); i++) {
            TestOptions test = mix.get(i);
            int count = (int) (share / costs.millis(test));
            if (!maxRuns.containsKey(test)) {
                slots(test, count).forEach(slots::add);
            } else if (mix.indexOf(test) == i && maxRuns.get(test) > 0) {
                int shares = Collections.frequency(mix, test);
                slots(test, Math.min(Math.max(1, count) * shares, maxRuns.get(test))).forEach(slots::add);
            }
        }
        List<TestOptions> ordered = slots.stream().sorted(Comparator.comparingDouble(Slot::position)).map(Slot::test)
                .toList();
        int affordable = countWithin(MAX_BUDGETS * costs.searchMillis() - spentMillis, ordered, costs);
        return ordered.stream().limit(Math.max(FEWEST_RUNS, affordable)).toList();
    }

    /** The first tests that cost no more than this share of a budget together. */
    private static List<TestOptions> within(double effort, List<TestOptions> tests, CostModel costs) {
        return tests.subList(0, countWithin(effort * costs.searchMillis(), tests, costs));
    }

    WideRuns wide() {
        return new WideRuns(official);
    }

    /** How many runs a whole search has. */
    public int size() {
        return tests.size();
    }

    /** Spreads the runs of a test evenly. One that costs more than its share waits until others have had a chance. */
    private static Stream<Slot> slots(TestOptions test, int count) {
        return count == 0 ? Stream.of(new Slot(test, 0.5))
                : IntStream.range(0, count).mapToObj(i -> new Slot(test, (double) i / count));
    }

    /** How many of the first tests cost no more than this together. */
    private static int countWithin(double millis, List<TestOptions> tests, CostModel costs) {
        return (int) tests.stream().gather(Gatherers.scan(() -> 0.0, (sum, test) -> sum + costs.millis(test)))
                .takeWhile(sum -> sum <= millis).count();
    }

    /** What the run with this index, from 0, is drawn from. After its last test, the plan begins again. */
    TestOptions test(int index) {
        return tests.get(index % tests.size());
    }

    /** The run with this index. */
    public TestOptions run(int index) {
        int stream = index < size() ? streams.get(index) : index;
        RandomGenerator random = new SplittableRandom(new SplittableRandom(official.seed()).nextLong() + stream);
        TestOptions run = vary(test(index), random).withSeed(random.nextInt(SEEDS));
        while (stalling.contains(test(index)) && !run.rules().stress().stallsThreads()) {
            run = run.withSeed(random.nextInt(SEEDS));
        }
        return run;
    }

    /** Draws a run near a test under stress. Its rate stays within that of the test or of the official one. */
    private TestOptions vary(TestOptions test, RandomGenerator random) {
        if (!test.stress()) {
            return test;
        }
        if (wide().include(test)) {
            return wide().draw(test, random);
        }
        // The factors let runs fall differently between a node's timers, at about the same cost.
        double rate = Math.min(rounded(test.rate() * random.nextDouble(0.7, 1.3)),
                Math.max(test.rate(), official.rate()));
        double interval = test.nemesisIntervalSeconds();
        return test.stressed(test.timeLimitSeconds(), rate, interval == StressConfiguration.UNBROKEN ? interval
                : rounded(interval * random.nextDouble(0.7, 1.5)));
    }

    /** Two digits, which read well in a command. */
    private static double rounded(double number) {
        return new BigDecimal(number, new MathContext(2)).doubleValue();
    }
}
