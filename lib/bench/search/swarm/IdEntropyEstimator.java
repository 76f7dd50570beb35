package bench.search.swarm;

import module java.base;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.history.Op;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;

/**
 * Detects a node whose random ids are too short to be unique. An instance is the evidence against such a node.
 *
 * <p>Among 30,000 random numbers of 31 bits, two are equal in every fifth run (the birthday problem). No order of
 * events shows this sooner, and a slow node needs many seconds for so many ids. So this class does not wait for a
 * duplicate. It takes a sample of ids, tests whether they look random, and estimates how many different ones there are.
 *
 * @param odds a sentence that says how long the ids are, and how often a run fails
 * @param areProvenTooShort whether nothing but chance keeps the ids apart. Otherwise the node may be correct: it may
 *     put its name before each number, and remember which numbers it has used
 */
public record IdEntropyEstimator(String odds, boolean areProvenTooShort) {

    /** The number of ids from which the estimate is made. */
    private static final int FULL_SAMPLE = 2_000;

    /** A first sample of this size is enough to recognize counters and long ids, which nearly all nodes have. */
    private static final int FIRST_SAMPLE = 300;

    /** Ids are long enough if it takes more than this many runs, on average, until one run has a duplicate. */
    private static final double MIN_RUNS_PER_DUPLICATE = 100;

    /**
     * Each id must have more random digits than this, on average, for a duplicate to be chance. A time-based UUID has
     * the fewest that are common, 14 bits, which measure about 3.2 here. Three decimal digits measure 2.4.
     */
    private static final double MIN_RANDOM_DIGITS = 2.8;

    /** Runs the node to sample its ids. Returns empty if they do not look random, or are long enough for this test. */
    static Optional<IdEntropyEstimator> detectShortIds(TestOptions test, Player player) {
        double requests = test.rate() * test.timeLimitSeconds();
        List<Object> firstIds = sampleIds(FIRST_SAMPLE, test, player);
        if (firstIds.size() >= IdStatistics.MIN_SAMPLE && odds(firstIds, requests).isEmpty()) {
            return Optional.empty();
        }

        List<Object> ids = sampleIds(FULL_SAMPLE, test, player);
        Optional<String> odds = odds(ids, requests);
        if (odds.isEmpty()) {
            return Optional.empty();
        }

        // Numbers that only look random, such as the hashes of a counter, are the same with another seed.
        List<Object> idsWithOtherSeed = sampleIds(IdStatistics.MIN_SAMPLE, test.withSeed(~test.seed()), player);
        if (!Collections.disjoint(ids, idsWithOtherSeed)) {
            return Optional.empty();
        }

        List<Object> idsWithEqualDraws = sampleIds(IdStatistics.MIN_SAMPLE, test, player.withTwins());
        return Optional.of(new IdEntropyEstimator(odds.get(), dependOnlyOnChance(ids, idsWithEqualDraws)));
    }

    /** Returns about this many ids. The run lasts as long as the test, because ids may begin with the time. */
    private static List<Object> sampleIds(double count, TestOptions test, Player player) {
        long seconds = test.timeLimitSeconds();
        TestOptions sample = Pace.forSeconds(seconds).atRate(count / seconds).applyTo(test);
        return idsOf(player.play(sample, Journal.NOBODY));
    }

    /**
     * Whether nodes give out duplicates if they all draw the same random numbers. Returns false if those ids have
     * prefixes that the first sample lacks. In that case, each node draws a random prefix once, which keeps its ids
     * apart in a real run.
     *
     * @param idsWithEqualDraws ids from a run in which all nodes drew the same random numbers
     */
    private static boolean dependOnlyOnChance(List<Object> ids, List<Object> idsWithEqualDraws) {
        boolean hasDuplicates = Set.copyOf(idsWithEqualDraws).size() < idsWithEqualDraws.size();
        return hasDuplicates && IdStatistics.prefixesOf(ids).containsAll(IdStatistics.prefixesOf(idsWithEqualDraws));
    }

    /**
     * Whether each id has so many random bits of its own that a correct node may give out one of them twice by chance.
     * A counter has none, and neither has a counter behind a random prefix, or a timestamp.
     *
     * <p>This makes the same run twice, with other random numbers for the nodes. A digit counts as random if it differs
     * between these runs, and also from that of the node's previous id.
     */
    static boolean hasRandomBitsInEachId(TestOptions test, Player player) {
        TestOptions sample =
                test.withoutFaults()
                        .withNodes(List.of(test.settings().nodes().getFirst()))
                        .withClients(1)
                        .with(TestOption.TIME_LIMIT, 1L)
                        .with(TestOption.RATE, (double) IdStatistics.MIN_SAMPLE);
        List<Object> ids = idsOf(player.play(sample, Journal.NOBODY));
        List<Object> idsWithOtherDraws = idsOf(player.withTwins().play(sample, Journal.NOBODY));
        return IdStatistics.meanRandomDigits(ids, idsWithOtherDraws) > MIN_RANDOM_DIGITS;
    }

    /** Returns the ids that a run has given out, in their order. */
    static List<Object> idsOf(RunResult run) {
        return run.history().clientOps().filter(Op::isOk).map(Op::value).filter(Objects::nonNull).toList();
    }

    /** Returns the sentence about these ids for the verdict. */
    public String describe() {
        return areProvenTooShort ? odds : odds + ", unless the node checks for that";
    }

    /** Returns a sentence with the odds of a duplicate, if such ids are too short for a run with this many requests. */
    public static Optional<String> odds(List<?> ids, double requests) {
        // Ids that do not look random count as infinitely many, so they are never too short.
        double possibleIds = IdStatistics.estimateDistinctIds(ids).orElse(Double.POSITIVE_INFINITY);
        // The birthday problem: n requests get a duplicate with a probability of 1 - exp(-n * n / 2 / possibleIds).
        double duplicateProbability = -Math.expm1(-requests * requests / 2 / possibleIds);
        double runsPerDuplicate = 1 / duplicateProbability;
        if (runsPerDuplicate > MIN_RUNS_PER_DUPLICATE) {
            return Optional.empty();
        }
        double bits = Math.log(possibleIds) / Math.log(2);
        return Optional.of(
                "ids of about %.0f random bits are too short: in one run of %.0f, two requests get the same"
                        .formatted(bits, Math.max(1, runsPerDuplicate)));
    }
}
