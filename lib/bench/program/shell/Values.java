package bench.program.shell;

import module java.base;

/** The strings that a variable or a word may be when the script runs. */
record Values(SortedSet<String> all) {

    /** In a string, this stands for any text. No argument or variable can contain it. */
    static final String ANY = "\0";

    /** In a string, this marks where the shell splits it into arguments. */
    static final String SPLIT = "\1";

    static final Values UNKNOWN = of(ANY);
    static final Values EMPTY = of("");

    /** More count as unknown. So the values of a variable that a loop appends to stop changing. */
    private static final int MAX_SIZE = 32;

    static Values of(String value) {
        return new Values(new TreeSet<>(Set.of(value)));
    }

    private static Values of(Stream<String> values) {
        SortedSet<String> all = values.collect(Collectors.toCollection(TreeSet::new));
        return all.size() > MAX_SIZE || all.contains(ANY) ? UNKNOWN : new Values(all);
    }

    /** Whether a string is one argument, all of which is known. */
    static boolean isKnown(String value) {
        return !value.contains(ANY) && !value.contains(SPLIT);
    }

    static Stream<String> fields(String value) {
        return Stream.of(value.split(SPLIT)).filter(field -> !field.isEmpty());
    }

    boolean is(String value) {
        return all.equals(Set.of(value));
    }

    boolean mayBe(String value) {
        return all.contains(value);
    }

    boolean matches(String regex) {
        return all.stream().allMatch(value -> value.matches(regex));
    }

    Values or(Values other) {
        return of(Stream.concat(all.stream(), other.all.stream()));
    }

    /** The beginning stays known in any case: it may be the name in an assignment. */
    Values concat(Values next) {
        Values ends = all.size() * next.all.size() > MAX_SIZE ? UNKNOWN : next;
        return flatMap(start -> ends.map(start::concat));
    }

    Values map(UnaryOperator<String> function) {
        return of(all.stream().map(function));
    }

    Values mapKnown(UnaryOperator<String> function) {
        return map(value -> isKnown(value) ? function.apply(value) : ANY);
    }

    Values flatMap(Function<String, Values> function) {
        return of(all.stream().flatMap(value -> function.apply(value).all.stream()));
    }
}
