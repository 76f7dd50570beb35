package bench.node.threads.stall;

import module java.base;

/**
 * One stall of a run, so that it can be repeated without the others. As a value of {@code --stall-at}, it reads
 * {@code Node.java:12@n0/3+2.5ms}: before the third step that n0 makes on that line, for 2.5 ms.
 */
public record ExactStall(Step step, long nanos) {
    private static final Pattern TEXT =
            Pattern.compile("(.+:\\d+)@([^/]+)/([1-9]\\d{0,8})\\+(\\d{1,6}(?:\\.\\d{1,6})?)ms");
    private static final int NANO_DIGITS = 6;

    /** @param number counts the steps of all threads on this line since the start of the node, from 1 */
    public record Step(String line, String node, int number) {}

    /** Empty if the text has another form. */
    public static Optional<ExactStall> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return Optional.of(
                new ExactStall(
                        new Step(parts.group(1), parts.group(2), Integer.parseInt(parts.group(3))),
                        new BigDecimal(parts.group(4)).movePointRight(NANO_DIGITS).longValue()));
    }

    /** The line in a value of {@code --stall-at}, whichever form that has. */
    public static String lineOf(String text) {
        return parse(text).map(stall -> stall.step.line).orElse(text);
    }

    @Override
    public String toString() {
        return step.line
                + "@"
                + step.node
                + "/"
                + step.number
                + "+"
                + BigDecimal.valueOf(nanos, NANO_DIGITS).stripTrailingZeros().toPlainString()
                + "ms";
    }
}
