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
 * How the values of a {@link TestOption} are parsed, written and checked. A value has one text for each time that its
 * option is given. The parser and the check get the option's flag, to name it in a {@link UsageException}.
 */
record OptionType<T>(
        BiFunction<String, List<String>, T> parser, Function<T, List<String>> writer, BiConsumer<String, T> check) {

    static final OptionType<String> TEXT = of((_, text) -> text, Object::toString);
    static final OptionType<Boolean> SWITCH = of(OptionType::parseSwitch, Object::toString);
    static final OptionType<List<String>> REPEATED =
            new OptionType<>((_, texts) -> List.copyOf(texts), texts -> texts, (_, _) -> {});

    static final OptionType<List<String>> LIST = of((_, text) -> split(text), names -> String.join(",", names));
    static final OptionType<Set<String>> SET =
            of(
                    (_, text) -> Collections.unmodifiableSet(new LinkedHashSet<>(split(text))),
                    names -> String.join(",", new TreeSet<>(names)));
    static final OptionType<List<FaultType>> FAULTS =
            of(
                    OptionType::parseFaults,
                    faults -> faults.stream().map(FaultType::toString).collect(Collectors.joining(",")));
    static final OptionType<Set<Requirement>> REQUIREMENTS = of(OptionType::parseRequirements, Requirement::join);
    static final OptionType<Distribution> DISTRIBUTION =
            of(OptionType::parseDistribution, value -> value.name().toLowerCase(Locale.ROOT));

    static final OptionType<Integer> INT = number(Integer::valueOf, "is not a whole number, or is too large");
    static final OptionType<Long> LONG = number(Long::valueOf, "is not a whole number, or is too large");
    static final OptionType<Double> DOUBLE = number(Double::valueOf, "is not a number");
    static final OptionType<Double> LIMIT =
            DOUBLE.where(limit -> limit >= 0 && Double.isFinite(limit), "Must be a number that is not negative");
    static final OptionType<Double> FRACTION =
            of(OptionType::parseFraction, OptionType::writeNumber)
                    .where(fraction -> fraction >= 0 && fraction <= 1, "Must be from 0 to 1");

    /** A type with one text. If its option is given several times, the last one counts. */
    static <T> OptionType<T> of(BiFunction<String, String, T> parser, Function<T, String> writer) {
        return new OptionType<>(
                (flag, texts) -> parser.apply(flag, texts.getLast()),
                value -> List.of(writer.apply(value)),
                (_, _) -> {});
    }

    static <T extends Number> OptionType<T> range(OptionType<T> type, long min, long max) {
        return type.checkedBy((flag, value) -> requireRange(flag, value.longValue(), min, max));
    }

    OptionType<T> where(Predicate<T> isValid, String rule) {
        return checkedBy((flag, value) -> require(isValid.test(value), flag, value, rule));
    }

    OptionType<T> checkedBy(BiConsumer<String, T> other) {
        return new OptionType<>(parser, writer, other);
    }

    private static <T extends Number> OptionType<T> number(Function<String, T> parser, String complaint) {
        return of(
                (flag, text) -> {
                    try {
                        return parser.apply(text);
                    } catch (NumberFormatException e) {
                        throw new UsageException(
                                "Invalid value for option '%s': '%s' %s"
                                        .formatted(
                                                flag,
                                                text,
                                                text.matches(".*[0-9](m?s|m|min|/s)")
                                                        ? "has a unit: type the number alone"
                                                        : complaint));
                    }
                },
                OptionType::writeNumber);
    }

    /** Writes 100, not 100.0. */
    private static String writeNumber(Number number) {
        return number.doubleValue() == number.longValue() ? Long.toString(number.longValue()) : number.toString();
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
            fraction = Double.NaN;
        }
        require(fraction >= 0 && fraction <= 1, flag, text, "must be either 'total' or a number between 0 and 1.");
        return fraction;
    }

    private static Distribution parseDistribution(String flag, String text) {
        requireOneOf(flag, text, List.of("constant", "uniform", "exponential"));
        return Distribution.valueOf(text.toUpperCase(Locale.ROOT));
    }

    private static List<FaultType> parseFaults(String flag, String text) {
        split(text).forEach(name -> requireOneOf(flag, name, FaultType.NAMES));
        return split(text).stream().distinct().map(name -> FaultType.named(name).orElseThrow()).toList();
    }

    private static Set<Requirement> parseRequirements(String flag, String text) {
        split(text).forEach(name -> requireOneOf(flag, name, Requirement.names()));
        return Requirement.named(split(text));
    }

    private static List<String> split(String text) {
        return Stream.of(text.split(",")).map(String::strip).filter(name -> !name.isEmpty()).toList();
    }
}
