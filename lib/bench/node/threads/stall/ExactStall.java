package bench.node.threads.stall;

import module java.base;

/**
 * One stall of a thread or a goroutine, identified so exactly that it can be repeated without the other stalls of its
 * run.
 *
 * <p>Its text form is a value of {@code --stall-at}. For example, {@code Node.java:12@n0/3+2.5ms} means: stall for
 * 2.5 ms before the third step that node n0 makes on line 12 of {@code Node.java}.
 *
 * @param step the step before which the thread stalls
 * @param nanos how long the stall lasts
 */
public record ExactStall(Step step, long nanos) {
    /** Matches the text form. The limits on digits keep the numbers within an int and a long. */
    private static final Pattern TEXT =
            Pattern.compile(
                    "(?<line>.+:\\d+)"
                            + "@(?<node>[^/]+)"
                            + "/(?<number>[1-9]\\d{0,8})"
                            + "\\+(?<millis>\\d{1,6}(?:\\.\\d{1,6})?)ms");

    /** The decimal places between milliseconds and nanoseconds. */
    private static final int MILLIS_TO_NANOS_DIGITS = 6;

    /**
     * One occasion on which a thread passes a place where it may stall.
     *
     * @param line a source line, such as {@code Node.java:12}
     * @param number counts the steps of all threads on this line since the start of the node, from 1
     */
    public record Step(String line, String node, int number) {}

    /** Parses the text form. Returns empty if the text has another form, such as that of a plain line. */
    public static Optional<ExactStall> parse(String text) {
        Matcher match = TEXT.matcher(text);
        if (!match.matches()) {
            return Optional.empty();
        }
        Step step = new Step(match.group("line"), match.group("node"), Integer.parseInt(match.group("number")));
        long nanos = new BigDecimal(match.group("millis")).movePointRight(MILLIS_TO_NANOS_DIGITS).longValue();
        return Optional.of(new ExactStall(step, nanos));
    }

    /** Returns the lengths of the exact stalls among these values of {@code --stall-at}. */
    public static Map<Step, Long> nanosByStep(List<String> values) {
        return values.stream()
                .flatMap(value -> parse(value).stream())
                .collect(Collectors.toMap(ExactStall::step, ExactStall::nanos, Math::max));
    }

    /** Returns those values of {@code --stall-at} that are plain lines, and not exact stalls. */
    public static List<String> plainLines(List<String> values) {
        return values.stream().filter(value -> parse(value).isEmpty()).toList();
    }

    /** Returns the source line in a value of {@code --stall-at}, which is either an exact stall or a plain line. */
    public static String lineOf(String text) {
        return parse(text).map(stall -> stall.step.line).orElse(text);
    }

    /** Returns the text form, which {@link #parse} reads. */
    @Override
    public String toString() {
        String millis = BigDecimal.valueOf(nanos, MILLIS_TO_NANOS_DIGITS).stripTrailingZeros().toPlainString();
        return step.line + "@" + step.node + "/" + step.number + "+" + millis + "ms";
    }
}
