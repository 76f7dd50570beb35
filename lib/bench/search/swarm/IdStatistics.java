package bench.search.swarm;

import module java.base;

/**
 * Tests whether a sample of ids looks random, and estimates from how many possible ids it was drawn.
 *
 * <p>Random numbers spread evenly over their range, so the gaps between them reveal its size. For example, 1,000
 * numbers that are on average 4,000 apart come from about 4 million possible ones.
 */
public final class IdStatistics {

    /** The minimum number of ids that an estimate needs. */
    static final int MIN_SAMPLE = 100;

    /**
     * Some nodes put their name or the current second before the number. No estimate is made if the ids have more than
     * this many different prefixes.
     */
    private static final int MAX_PREFIXES = 30;

    /** Splits a lower-case id after its last separator. For example, "n1-7f3a" has the prefix "n1-". */
    private static final Pattern ID = Pattern.compile("(?<prefix>.*[^0-9a-z])?(?<digits>[0-9a-z]{1,99})");

    /** A count may be this many standard deviations from its mean. About one in 10,000 random samples is further. */
    private static final double MAX_DEVIATIONS = 4;

    /**
     * An id, split in two.
     *
     * @param prefix empty if the id has none
     * @param digits the number at the end, in a base of up to 36
     */
    private record SplitId(String prefix, String digits) {}

    private IdStatistics() {}

    /** Returns the texts that come before the ids' numbers, such as "n1-". */
    static Set<String> prefixesOf(List<?> ids) {
        return prefixes(split(ids));
    }

    /**
     * Returns the estimated number of possible ids, or empty if the ids do not look random.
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
     * Returns in how many places an id differs both from the id before it, and from the id that the same request got
     * with other random numbers, on average. Returns 0 if there are too few ids.
     */
    static double meanRandomDigits(List<?> ids, List<?> idsWithOtherDraws) {
        return IntStream.range(1, Math.min(ids.size(), idsWithOtherDraws.size()))
                .mapToLong(i -> countDifferences(ids.get(i), ids.get(i - 1), idsWithOtherDraws.get(i)))
                .average()
                .orElse(0);
    }

    /** Counts the places in which the text of an id differs from those of both other ids. */
    private static long countDifferences(Object id, Object first, Object second) {
        String text = id.toString();
        return IntStream.range(0, text.length())
                .filter(place -> !text.regionMatches(place, first.toString(), place, 1))
                .filter(place -> !text.regionMatches(place, second.toString(), place, 1))
                .count();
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
        int commonLength = texts.stream().reduce(IdStatistics::commonStart).orElse("").length();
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
