package bench.search.swarm;

import module java.base;
import bench.engine.sim.Player;
import bench.run.TestOptions;
import bench.run.result.RunResult;

/**
 * Chooses the tests that show a wrong node soonest. Most of them are short, because a run costs what it takes to start
 * the nodes and to answer the clients. What helps most: clients that ask at the same moment, messages that others
 * overtake, and quiet, which costs nothing in virtual time.
 *
 * @param tests          each gets the same share of the work. A slow node gets only to the first few, so these differ
 *                       most
 * @param fewestFailures how many runs must fail before the node is to blame
 * @param shortIds       what speaks against the node even if no run fails
 */
public record RunsPerWorkload(List<TestOptions> tests, int fewestFailures, Optional<IdEntropyEstimator> shortIds) {

    /** The most operations a second in a short test. */
    private static final int BRIEF_RATE = 100;

    /** With this interval between faults, a cut lasts as long as clients work. */
    private static final int UNBROKEN = 3_000;

    /** The ranges from which a run draws its rate and its interval between faults, as factors. */
    private static final double LEAST = 0.7;
    private static final double MOST_RATE = 1.3;
    private static final double MOST_INTERVAL = 1.5;

    public RunsPerWorkload(List<TestOptions> tests, int fewestFailures) {
        this(tests, fewestFailures, Optional.empty());
    }

    /** Draws a run near a test under stress. Its rate stays within that of the test or of the official one. */
    static TestOptions vary(TestOptions test, TestOptions official, RandomGenerator random) {
        if (!test.stress()) {
            return test;
        }
        double rate = Math.min(rounded(test.rate() * random.nextDouble(LEAST, MOST_RATE)),
                Math.max(test.rate(), official.rate()));
        double interval = test.nemesisIntervalSeconds() == UNBROKEN ? UNBROKEN
                : rounded(test.nemesisIntervalSeconds() * random.nextDouble(LEAST, MOST_INTERVAL));
        return test.stressed(test.timeLimitSeconds(), rate, interval);
    }

    /** Two digits, which read well in a command. */
    private static double rounded(double number) {
        return new BigDecimal(number, new MathContext(2)).doubleValue();
    }

    /** Whether a correct node can fail like this, however rarely. */
    static boolean canBeChance(RunResult run) {
        return run.outcome().broken() == null && run.cause().anomalies().equals(List.of("duplicate-id"));
    }

    /** Those that belong to this official test. */
    public static RunsPerWorkload of(TestOptions test, Player player) {
        return switch (test.workload()) {
            case "unique-ids" -> ofIds(test, player);
            case "g-counter", "pn-counter" -> { // each is eight runs in one
                TestOptions brief = test.stressed(1, 20, 1);
                yield withLongCuts(test, brief, brief, brief, brief);
            }
            case "kafka" -> {
                TestOptions brief = test.stressed(1, 100, 1);
                yield withLongCuts(test, test.stressed(1, 20, 10).withKeys(1), brief.withKeys(1), brief);
            }
            case "broadcast" -> {
                TestOptions brief = test.stressed(2, 100, 1);
                yield withLongCuts(test, brief, test.limits().none() ? brief : test.shortened(2),
                        test.stressed(1, 10, 10), test.stressed(10, 100, 20)); // fills queues of a hundred values
            }
            // What a time-out leaves open shows later: clients wait for a second, and then read.
            case "lin-kv" -> new RunsPerWorkload(test.nemesis().contains("kill")
                    ? List.of(test.stressed(5, 100, 0.3), test.stressed(5, 50, 0.5))
                    : List.of(test.stressed(2, 100, 1), test.stressed(5, 50, 1), test.stressed(10, 50, 2)), 1);
            default -> withLongCuts(test, test.stressed(2, 100, 1), test.stressed(1, 20, 10));
        };
    }

    /** A node may give up after some tries, or after a minute, or wait longer and longer before the next try. */
    private static RunsPerWorkload withLongCuts(TestOptions test, TestOptions... brief) {
        if (test.nemesis().contains("kill")) { // after a long absence, clients ask for other keys
            return new RunsPerWorkload(List.of(test.stressed(5, 100, 0.3), test.stressed(30, 3, 2)), 1);
        }
        List<TestOptions> mix = new ArrayList<>(List.of(brief));
        if (test.nemesis().contains("partition")) {
            mix.add(1, test.stressed(20, Math.min(test.rate(), 10), UNBROKEN));
            mix.add(3, test.stressed(100, 0.3, UNBROKEN));
        }
        if (test.rate() > BRIEF_RATE) {
            List<TestOptions> narrow = Stream.of(brief).map(each -> each.withKeys(1)).toList();
            Collections.nCopies(2, narrow).forEach(mix::addAll); // first, because the rest takes a slow node seconds
            mix.addAll(busy(test));
        }
        return new RunsPerWorkload(mix, 1);
    }

    /**
     * Some things happen once in thousands of operations, and do harm only if others use the same key then. And some
     * queues are full only after thousands of operations in a cut.
     */
    private static List<TestOptions> busy(TestOptions test) {
        TestOptions crowded = test.stressed(10, test.rate(), 1).withoutFaults().withKeys(1);
        return test.nemesis().isEmpty() ? List.of(crowded) : List.of(crowded, test.stressed(5, test.rate(), UNBROKEN));
    }

    /**
     * Ids that depend on the clock need many requests at once; random ones that are too short need many ids. Two nodes
     * may draw the same number once although they are right: a UUID with the time has 14 random bits besides.
     */
    private static RunsPerWorkload ofIds(TestOptions test, Player player) {
        Optional<IdEntropyEstimator> shortIds = IdEntropyEstimator.of(test, player);
        TestOptions brief = test.stressed(2, 100, 1);
        TestOptions dense = test.stressed(shortIds.isPresent() ? 10 : 1, 100_000, 1);
        return new RunsPerWorkload(List.of(brief, dense, dense), shortIds.isPresent() ? 1 : 2, shortIds);
    }
}
