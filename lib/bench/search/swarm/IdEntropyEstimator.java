package bench.search.swarm;

import module java.base;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.history.Op;
import bench.run.TestOptions;

/**
 * Finds random ids that are too short. Of 30,000 numbers of 31 bits, two are the same in every fifth run (the birthday
 * problem). No order of events shows this sooner, and a slow node needs many seconds for so many ids. So this estimates
 * from a few ids how many different ones there can be.
 *
 * @param odds      how long the ids are, and how often a run fails, in words
 * @param areProven whether nothing but chance keeps them apart. Otherwise the node may be right: it may put its name
 *                  before each number, and remember which it has used
 */
public record IdEntropyEstimator(String odds, boolean areProven) {

    /** How many ids show whether they are random, and how many there can be. */
    private static final int SAMPLE = 2_000;

    private static final int FEWEST = 100;

    /** Enough to recognize counters and long ids, which nearly all nodes have. */
    private static final int FIRST_SAMPLE = 300;

    /** Some nodes put their own name, or the second, before the number. */
    private static final int MAX_PREFIXES = 30;

    private static final Pattern PARTS = Pattern.compile("(.*[^0-9a-z])?([0-9a-z]{1,99})");

    /** Of 10,000 samples that are random, one looks less so. */
    private static final double DEVIATIONS = 4;

    /** Ids that are equal less often than in one run of so many are long enough. */
    private static final double RUNS = 100;

    /** Empty if the ids of this node do not look random, or are long enough for this test. */
    static Optional<IdEntropyEstimator> of(TestOptions test, Player player) {
        double requests = test.rate() * test.timeLimitSeconds();
        List<Object> first = ids(FIRST_SAMPLE, test, player);
        if (first.size() >= FEWEST && odds(first, requests).isEmpty()) {
            return Optional.empty();
        }
        List<Object> ids = ids(SAMPLE, test, player);
        Optional<String> odds = odds(ids, requests);
        if (odds.isEmpty() || !Collections.disjoint(ids, ids(FEWEST, test.withSeed(~test.seed()), player))) {
            return Optional.empty(); // numbers that only look random are the same in each run
        }
        boolean areProven = dependOnChance(ids, ids(FEWEST, test, player.withTwins()));
        return Optional.of(new IdEntropyEstimator(odds.get(), areProven));
    }

    /** About so many ids, from a run that is as long as the test: ids can begin with the time. */
    private static List<Object> ids(double count, TestOptions test, Player player) {
        TestOptions sample = test.stressed(test.timeLimitSeconds(), count / test.timeLimitSeconds(), 1);
        return player.play(sample, Journal.NOBODY)
                .history()
                .clientOps()
                .filter(Op::isOk)
                .map(Op::value)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Whether twins give the same ids, and not because each node draws something long that stands before them. */
    private static boolean dependOnChance(List<Object> ids, List<Object> ofTwins) {
        return Set.copyOf(ofTwins).size() < ofTwins.size()
                && prefixes(parts(ids)).containsAll(prefixes(parts(ofTwins)));
    }

    /** The ids that end with a number, each split before it. */
    private static List<Matcher> parts(List<?> ids) {
        return ids.stream()
                .map(id -> PARTS.matcher(id.toString().toLowerCase(Locale.ROOT)))
                .filter(Matcher::matches)
                .toList();
    }

    private static Set<String> prefixes(List<Matcher> parts) {
        return parts.stream().map(id -> Objects.toString(id.group(1), "")).collect(Collectors.toSet());
    }

    /** What the verdict says of them. */
    public String describe() {
        return areProven ? odds : odds + ", unless the node checks for that";
    }

    /** Says so if ids like these are too short for a run with this many requests. */
    public static Optional<String> odds(List<?> ids, double requests) {
        double different = different(ids).orElse(Double.POSITIVE_INFINITY);
        double runs = 1 / -Math.expm1(-requests * requests / 2 / different); // the birthday problem
        return runs > RUNS
                ? Optional.empty()
                : Optional.of(
                        "ids of about %.0f random bits are too short: in one run of %.0f, two requests get the same"
                                .formatted(Math.log(different) / Math.log(2), Math.max(1, runs)));
    }

    /** How many there seem to be; empty if these ids, in the order in which they came, do not look random. */
    public static OptionalDouble different(List<?> ids) {
        List<Matcher> parts = parts(ids);
        if (parts.size() < Math.max(FEWEST, ids.size())) {
            return OptionalDouble.empty();
        }
        int prefixes = prefixes(parts).size(); // numbers after others may be equal
        List<String> texts = parts.stream().map(id -> id.group(2)).toList();
        int common = texts.stream().reduce(IdEntropyEstimator::commonPrefix).orElse("").length();
        List<String> ends = texts.stream().map(text -> text.substring(common)).toList();
        if (prefixes > MAX_PREFIXES || ends.contains("")) {
            return OptionalDouble.empty();
        }
        int radix =
                ends.stream().allMatch(end -> end.matches("[0-9]+"))
                        ? 10
                        : ends.stream().allMatch(end -> end.matches("[0-9a-f]+")) ? 16 : Character.MAX_RADIX;
        double[] numbers = ends.stream().mapToDouble(end -> new BigInteger(end, radix).doubleValue()).toArray();
        double[] sorted = DoubleStream.of(numbers).sorted().toArray();
        double meanDistance = (sorted[sorted.length - 1] - sorted[0]) / (sorted.length - 1);
        boolean isRandom =
                isHalf(numbers.length - 1, i -> numbers[i] < numbers[i + 1])
                        && isHalf(numbers.length - 1, i -> sorted[i + 1] - sorted[i] < meanDistance * Math.log(2));
        return isRandom ? OptionalDouble.of(prefixes * meanDistance * sorted.length) : OptionalDouble.empty();
    }

    private static String commonPrefix(String a, String b) {
        int length = 0;
        while (length < Math.min(a.length(), b.length()) && a.charAt(length) == b.charAt(length)) {
            length++;
        }
        return a.substring(0, length);
    }

    /** Whether this holds for about half of the numbers below the bound: random ones go up as often as down. */
    private static boolean isHalf(int bound, IntPredicate holds) {
        long count = IntStream.range(0, bound).filter(holds).count();
        return Math.abs(count - bound / 2.0) < DEVIATIONS * Math.sqrt(bound) / 2;
    }
}
