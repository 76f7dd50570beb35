package bench.run;

import static bench.base.UsageException.require;
import static bench.base.UsageException.requireOneOf;
import static bench.base.UsageException.requireRange;

import module java.base;
import bench.base.UsageException;
import bench.check.Requirement;
import bench.history.FaultType;
import bench.net.nemesis.Fates.Latency.Distribution;

/**
 * The type of a {@link TestOption}: how its values are parsed, written and checked.
 *
 * <p>An option can be given several times, so a value is read from a list of texts, with one text for each time. The
 * parser and the check also get the option's flag, such as {@code --rate}, to name it in a {@link UsageException}.
 *
 * @param parser converts the flag and its texts to a value
 * @param writer converts a value back to the texts of a command line
 * @param check throws if a value is not allowed. It also sees values that were set in Java, and so were never parsed
 */
record OptionType<T>(
        BiFunction<String, List<String>, T> parser, Function<T, List<String>> writer, BiConsumer<String, T> check) {

    static final OptionType<String> TEXT = of((_, text) -> text, Object::toString);

    /** An option without a value, such as {@code --stress}. */
    static final OptionType<Boolean> SWITCH = of(OptionType::parseSwitch, Object::toString);

    /** An option that may be given several times, and keeps all its texts. */
    static final OptionType<List<String>> REPEATED =
            new OptionType<>((_, texts) -> List.copyOf(texts), Function.identity(), acceptAll());

    // Comma-separated names.
    static final OptionType<List<String>> LIST = of((_, text) -> split(text), names -> String.join(",", names));
    static final OptionType<Set<String>> SET = of((_, text) -> parseSet(text), OptionType::writeSet);
    static final OptionType<List<FaultType>> FAULTS = of(OptionType::parseFaults, OptionType::writeFaults);
    static final OptionType<Set<Requirement>> REQUIREMENTS = of(OptionType::parseRequirements, Requirement::join);

    static final OptionType<Rounds> ROUNDS = of(OptionType::parseRounds, Rounds::toString);

    static final OptionType<Distribution> DISTRIBUTION =
            of(OptionType::parseDistribution, value -> value.name().toLowerCase(Locale.ROOT));

    static final OptionType<Integer> INT = number(Integer::valueOf, "is not a whole number, or is too large");
    static final OptionType<Long> LONG = number(Long::valueOf, "is not a whole number, or is too large");
    static final OptionType<Double> DOUBLE = number(Double::valueOf, "is not a number");

    /** An upper limit for a metric, such as a latency. */
    static final OptionType<Double> LIMIT =
            DOUBLE.restrictedTo(limit -> limit >= 0 && Double.isFinite(limit), "Must be a number that is not negative");

    /** A number from 0 to 1, or the word {@code total} for 1. */
    static final OptionType<Double> FRACTION =
            of(OptionType::parseFraction, OptionType::writeNumber)
                    .restrictedTo(OptionType::isFraction, "Must be from 0 to 1");

    /** Matches a number with a unit, such as {@code 100ms}, {@code 5min} or {@code 10/s}. */
    private static final Pattern NUMBER_WITH_UNIT = Pattern.compile(".*[0-9](m?s|m|min|/s)");

    /** Returns a type whose value is a single text. If its option is given several times, the last text counts. */
    static <T> OptionType<T> of(BiFunction<String, String, T> parser, Function<T, String> writer) {
        return new OptionType<>(
                (flag, texts) -> parser.apply(flag, texts.getLast()),
                value -> List.of(writer.apply(value)),
                acceptAll());
    }

    /** Returns a type that allows only the numbers from {@code min} to {@code max}, both included. */
    static <T extends Number> OptionType<T> range(OptionType<T> type, long min, long max) {
        return type.withCheck((flag, value) -> requireRange(flag, value.longValue(), min, max));
    }

    /** Returns a copy of this type that allows only valid values, and shows the user {@code rule} for any other. */
    OptionType<T> restrictedTo(Predicate<T> isValid, String rule) {
        return withCheck((flag, value) -> require(isValid.test(value), flag, value, rule));
    }

    /** Returns a copy of this type whose check is replaced. */
    OptionType<T> withCheck(BiConsumer<String, T> newCheck) {
        return new OptionType<>(parser, writer, newCheck);
    }

    private static <T> BiConsumer<String, T> acceptAll() {
        return (_, _) -> {};
    }

    private static <T extends Number> OptionType<T> number(Function<String, T> parser, String complaint) {
        return of((flag, text) -> parseNumber(flag, text, parser, complaint), OptionType::writeNumber);
    }

    private static <T> T parseNumber(String flag, String text, Function<String, T> parser, String complaint) {
        try {
            return parser.apply(text);
        } catch (NumberFormatException e) {
            boolean hasUnit = NUMBER_WITH_UNIT.matcher(text).matches();
            String problem = hasUnit ? "has a unit: type the number alone" : complaint;
            throw new UsageException("Invalid value for option '%s': '%s' %s".formatted(flag, text, problem));
        }
    }

    /** Writes a whole number without a decimal point: 100, not 100.0. */
    private static String writeNumber(Number number) {
        boolean isWhole = number.doubleValue() == number.longValue();
        return isWhole ? Long.toString(number.longValue()) : number.toString();
    }

    private static boolean parseSwitch(String flag, String text) {
        require(text.matches("(?i)true|false"), flag + " takes no value");
        return Boolean.parseBoolean(text);
    }

    private static double parseFraction(String flag, String text) {
        double fraction;
        try {
            fraction = text.equals("total") ? 1 : Double.parseDouble(text);
        } catch (NumberFormatException e) {
            fraction = Double.NaN; // fails the check below
        }
        require(isFraction(fraction), flag, text, "must be either 'total' or a number between 0 and 1.");
        return fraction;
    }

    private static boolean isFraction(double number) {
        return number >= 0 && number <= 1;
    }

    private static Distribution parseDistribution(String flag, String text) {
        requireOneOf(flag, text, List.of("constant", "uniform", "exponential"));
        return Distribution.valueOf(text.toUpperCase(Locale.ROOT));
    }

    private static Rounds parseRounds(String flag, String text) {
        requireOneOf(flag, text, Stream.of(Rounds.values()).map(Rounds::toString).toList());
        return Rounds.valueOf(text.toUpperCase(Locale.ROOT));
    }

    private static Set<String> parseSet(String text) {
        return Collections.unmodifiableSet(new LinkedHashSet<>(split(text)));
    }

    /** Writes the names in sorted order, so that equal sets have equal texts. */
    private static String writeSet(Set<String> names) {
        return String.join(",", new TreeSet<>(names));
    }

    private static List<FaultType> parseFaults(String flag, String text) {
        List<String> names = split(text);
        names.forEach(name -> requireOneOf(flag, name, FaultType.NAMES));
        return names.stream().distinct().map(name -> FaultType.named(name).orElseThrow()).toList();
    }

    private static String writeFaults(List<FaultType> faults) {
        return faults.stream().map(FaultType::toString).collect(Collectors.joining(","));
    }

    private static Set<Requirement> parseRequirements(String flag, String text) {
        List<String> names = split(text);
        names.forEach(name -> requireOneOf(flag, name, Requirement.names()));
        return Requirement.named(names);
    }

    /** Splits a text at its commas, strips the names, and drops empty ones. */
    private static List<String> split(String text) {
        return Stream.of(text.split(",")).map(String::strip).filter(name -> !name.isEmpty()).toList();
    }
}
