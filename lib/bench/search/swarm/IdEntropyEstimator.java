package bench.search.swarm;

import module java.base;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.history.Op;
import bench.run.TestOptions;

/**
 * Detects a node whose random ids are too short to be unique. An instance is the evidence against such a node.
 *
 * <p>Among 30,000 random numbers of 31 bits, two are equal in every fifth run (the birthday problem). No order of
 * events shows this sooner, and a slow node needs many seconds for so many ids. So this class does not wait for a
 * duplicate. It takes a sample of ids, tests whether they look random, and estimates how many different ones there are.
 *
 * @param odds a sentence that says how long the ids are, and how often a run fails
 * @param areProven whether nothing but chance keeps the ids apart. Otherwise the node may be correct: it may put its
 *     name before each number, and remember which numbers it has used
 */
public record IdEntropyEstimator(String odds, boolean areProven) {

    /** The number of ids from which the estimate is made. */
    private static final int FULL_SAMPLE = 2_000;

    /** A first sample of this size is enough to recognize counters and long ids, which nearly all nodes have. */
    private static final int FIRST_SAMPLE = 300;

    /** No estimate is made from fewer ids. This is also the size of the samples that are only used for comparison. */
    private static final int MIN_SAMPLE = 100;

    /** Some nodes put their name or the current second before the number. More prefixes allow no estimate. */
    private static final int MAX_PREFIXES = 30;

    /** Splits a lower-case id after its last separator. For example, "n1-7f3a" has the prefix "n1-". */
    private static final Pattern ID = Pattern.compile("(?<prefix>.*[^0-9a-z])?(?<digits>[0-9a-z]{1,99})");

    /** A count may be this many standard deviations from its mean. About one in 10,000 random samples is further. */
    private static final double MAX_DEVIATIONS = 4;

    /** Ids are long enough if it takes more than this many runs, on average, until one run has a duplicate. */
    private static final double MIN_RUNS_PER_DUPLICATE = 100;

    /**
     * An id, split in two.
     *
     * @param prefix empty if the id has none
     * @param digits the number at the end, in a base of up to 36
     */
    private record SplitId(String prefix, String digits) {}

    /** Runs the node to sample its ids. Returns empty if they do not look random, or are long enough for this test. */
    static Optional<IdEntropyEstimator> of(TestOptions test, Player player) {
        double requests = test.rate() * test.timeLimitSeconds();
        List<Object> firstIds = sampleIds(FIRST_SAMPLE, test, player);
        if (firstIds.size() >= MIN_SAMPLE && odds(firstIds, requests).isEmpty()) {
            return Optional.empty();
        }

        List<Object> ids = sampleIds(FULL_SAMPLE, test, player);
        Optional<String> odds = odds(ids, requests);
        if (odds.isEmpty()) {
            return Optional.empty();
        }

        // Numbers that only look random, such as the hashes of a counter, are the same with another seed.
        List<Object> idsWithOtherSeed = sampleIds(MIN_SAMPLE, test.withSeed(~test.seed()), player);
        if (!Collections.disjoint(ids, idsWithOtherSeed)) {
            return Optional.empty();
        }

        List<Object> idsWithEqualDraws = sampleIds(MIN_SAMPLE, test, player.withTwins());
        return Optional.of(new IdEntropyEstimator(odds.get(), dependOnlyOnChance(ids, idsWithEqualDraws)));
    }

    /** Returns about this many ids. The run lasts as long as the test, because ids may begin with the time. */
    private static List<Object> sampleIds(double count, TestOptions test, Player player) {
        long seconds = test.timeLimitSeconds();
        TestOptions sample = test.stressed(seconds, count / seconds, /* nemesisIntervalSeconds= */ 1);
        Stream<Op> operations = player.play(sample, Journal.NOBODY).history().clientOps();
        return operations.filter(Op::isOk).map(Op::value).filter(Objects::nonNull).toList();
    }

    /**
     * Whether nodes give out duplicates if they all draw the same random numbers. That does not count if it brings new
     * prefixes: each node then draws a long prefix once, which keeps its ids apart in a real run.
     *
     * @param idsWithEqualDraws ids from a run in which all nodes drew the same random numbers
     */
    private static boolean dependOnlyOnChance(List<Object> ids, List<Object> idsWithEqualDraws) {
        boolean hasDuplicates = Set.copyOf(idsWithEqualDraws).size() < idsWithEqualDraws.size();
        return hasDuplicates && prefixes(split(ids)).containsAll(prefixes(split(idsWithEqualDraws)));
    }

    /** Returns the sentence about these ids for the verdict. */
    public String describe() {
        return areProven ? odds : odds + ", unless the node checks for that";
    }

    /** Returns a sentence with the odds of a duplicate, if such ids are too short for a run with this many requests. */
    public static Optional<String> odds(List<?> ids, double requests) {
        double possibleIds = estimateDistinctIds(ids).orElse(Double.POSITIVE_INFINITY);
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

    /**
     * Estimates how many different ids the node can give out. Returns empty if the ids do not look random.
     *
     * @param ids in the order in which the node gave them out
     */
    public static OptionalDouble estimateDistinctIds(List<?> ids) {
        List<SplitId> splitIds = split(ids);
        boolean allEndInNumbers = splitIds.size() == ids.size();
        if (!allEndInNumbers || ids.size() < MIN_SAMPLE) {
            return OptionalDouble.empty();
        }
        int prefixCount = prefixes(splitIds).size();
        List<String> numerals = withoutCommonStart(splitIds.stream().map(SplitId::digits).toList());
        if (prefixCount > MAX_PREFIXES || numerals.contains("")) {
            return OptionalDouble.empty();
        }

        int radix = radixOf(numerals);
        double[] numbers = numerals.stream().mapToDouble(text -> new BigInteger(text, radix).doubleValue()).toArray();
        double[] sorted = DoubleStream.of(numbers).sorted().toArray();
        double meanGap = (sorted[sorted.length - 1] - sorted[0]) / (sorted.length - 1);
        if (!looksRandom(numbers, sorted, meanGap)) {
            return OptionalDouble.empty();
        }
        return OptionalDouble.of(prefixCount * meanGap * sorted.length); // each prefix can have every number
    }

    /**
     * Whether numbers pass two tests of randomness. In their original order, they must go up as often as down. When
     * sorted, their gaps must look exponentially distributed, so half of the gaps are below ln 2 times the mean.
     */
    private static boolean looksRandom(double[] numbers, double[] sorted, double meanGap) {
        int pairs = numbers.length - 1;
        double medianGap = meanGap * Math.log(2);
        return holdsForAboutHalf(pairs, i -> numbers[i] < numbers[i + 1])
                && holdsForAboutHalf(pairs, i -> sorted[i + 1] - sorted[i] < medianGap);
    }

    /** Whether a condition holds for as many of the indices below {@code count} as fair coin tosses would give. */
    private static boolean holdsForAboutHalf(int count, IntPredicate condition) {
        long hits = IntStream.range(0, count).filter(condition).count();
        double maxDifference = MAX_DEVIATIONS * Math.sqrt(count) / 2; // the standard deviation is sqrt(count) / 2
        return Math.abs(hits - count / 2.0) < maxDifference;
    }

    /** Splits each id before its number. An id that does not end in a number is left out. */
    private static List<SplitId> split(List<?> ids) {
        return ids.stream()
                .map(id -> ID.matcher(id.toString().toLowerCase(Locale.ROOT)))
                .filter(Matcher::matches)
                .map(match -> new SplitId(Objects.toString(match.group("prefix"), ""), match.group("digits")))
                .toList();
    }

    private static Set<String> prefixes(List<SplitId> ids) {
        return ids.stream().map(SplitId::prefix).collect(Collectors.toSet());
    }

    /** Removes the leading characters that all texts share, because those are not random. */
    private static List<String> withoutCommonStart(List<String> texts) {
        int commonLength = texts.stream().reduce(IdEntropyEstimator::commonStart).orElse("").length();
        return texts.stream().map(text -> text.substring(commonLength)).toList();
    }

    private static String commonStart(String a, String b) {
        int length = 0;
        while (length < Math.min(a.length(), b.length()) && a.charAt(length) == b.charAt(length)) {
            length++;
        }
        return a.substring(0, length);
    }

    /** Returns the smallest of the bases 10, 16 and 36 in which all numerals are valid. */
    private static int radixOf(List<String> numerals) {
        if (numerals.stream().allMatch(numeral -> numeral.matches("[0-9]+"))) {
            return 10;
        }
        if (numerals.stream().allMatch(numeral -> numeral.matches("[0-9a-f]+"))) {
            return 16;
        }
        return Character.MAX_RADIX;
    }
}
