package bench.program.shell;

import module java.base;

/**
 * The set of strings that a shell variable or a word may evaluate to when the script runs.
 *
 * <p>After {@code if ...; then heap=1g; else heap=2g; fi}, the word {@code -Xmx$heap} has two values. A string may be
 * only partly known: {@code $(uname)/java} is the marker {@link #ANY}, followed by "/java".
 */
record Values(SortedSet<String> all) {

    /** Inside a string, this marker stands for any text. No real argument or variable can contain a null character. */
    static final String ANY = "\0";

    /** Inside a string, this marker shows where the shell splits an unquoted expansion into separate fields. */
    static final String SPLIT = "\1";

    /** Any string at all. */
    static final Values UNKNOWN = of(ANY);

    /** Only the empty string. */
    static final Values EMPTY = of("");

    /** A larger set becomes {@link #UNKNOWN}. Otherwise, a variable that a loop appends to would grow forever. */
    private static final int MAX_SIZE = 32;

    static Values of(String value) {
        return new Values(new TreeSet<>(Set.of(value)));
    }

    private static Values collect(Stream<String> values) {
        SortedSet<String> all = values.collect(Collectors.toCollection(TreeSet::new));
        return all.size() > MAX_SIZE || all.contains(ANY) ? UNKNOWN : new Values(all);
    }

    /** Whether a string is fully known, and is a single field. */
    static boolean isKnown(String value) {
        return !value.contains(ANY) && !value.contains(SPLIT);
    }

    /** Returns the fields of a string: the arguments that the shell makes of it. */
    static Stream<String> fields(String value) {
        return Stream.of(value.split(SPLIT)).filter(field -> !field.isEmpty());
    }

    /** Whether this string is the only possible value. */
    boolean isAlways(String value) {
        return all.equals(Set.of(value));
    }

    /** Whether this string is one of the values. The comparison is literal, so {@link #ANY} is not a wildcard here. */
    boolean mayBe(String value) {
        return all.contains(value);
    }

    boolean allMatch(String regex) {
        return all.stream().allMatch(value -> value.matches(regex));
    }

    Values union(Values other) {
        return collect(Stream.concat(all.stream(), other.all.stream()));
    }

    /**
     * Returns each of these values followed by each of the suffixes. If there are too many combinations, only the
     * suffix becomes unknown, because the beginning may be the {@code NAME=} of an assignment.
     */
    Values concat(Values suffixes) {
        boolean isTooLarge = all.size() * suffixes.all.size() > MAX_SIZE;
        Values usedSuffixes = isTooLarge ? UNKNOWN : suffixes;
        return flatMap(prefix -> usedSuffixes.map(prefix::concat));
    }

    Values map(UnaryOperator<String> function) {
        return collect(all.stream().map(function));
    }

    /** Applies a function to the fully known values. For any other value, the result is unknown. */
    Values mapKnown(UnaryOperator<String> function) {
        return map(value -> isKnown(value) ? function.apply(value) : ANY);
    }

    Values flatMap(Function<String, Values> function) {
        return collect(all.stream().flatMap(value -> function.apply(value).all.stream()));
    }
}
