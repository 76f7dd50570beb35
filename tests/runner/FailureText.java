import module java.base;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.ValueWrapper;

/** Why a test failed, with its whole message and where it was. Two long texts are shown where they first differ. */
final class FailureText {

    private static final int LONGEST_LINE = 200;

    /** How many equal lines to show before the first difference. */
    private static final int LINES_BEFORE = 2;

    private static final int LINES_THAT_DIFFER = 6;

    private FailureText() {}

    static String of(Throwable failure) {
        List<String> lines = new ArrayList<>();
        if (failure instanceof AssertionFailedError error && isLong(error)) {
            int endOfMessage = error.getMessage().indexOf(" ==> expected: ");
            if (endOfMessage > 0) {
                lines.add(error.getMessage().substring(0, endOfMessage));
            }
            difference(text(error.getExpected()), text(error.getActual())).forEach(line -> lines.add(shortened(line)));
        } else {
            lines.add(failure.toString());
        }
        for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
            lines.add("because of " + cause);
        }
        places(failure).forEach(place -> lines.add("    at " + place));
        return String.join("\n", lines);
    }

    /** Whether the two values are texts that do not fit beside each other. */
    private static boolean isLong(AssertionFailedError error) {
        return error.isExpectedDefined()
                && error.isActualDefined()
                && Math.max(text(error.getExpected()).length(), text(error.getActual()).length()) > LONGEST_LINE;
    }

    private static String text(ValueWrapper value) {
        return String.valueOf(value.getStringRepresentation());
    }

    /** The first lines that differ. A long line is shown from shortly before its first difference. */
    private static List<String> difference(String expected, String actual) {
        List<String> wanted = expected.lines().toList();
        List<String> got = actual.lines().toList();
        int first = 0;
        while (first < Math.min(wanted.size(), got.size()) && wanted.get(first).equals(got.get(first))) {
            first++;
        }
        int column = first < Math.min(wanted.size(), got.size()) ? column(wanted.get(first), got.get(first)) : 0;
        int begin = column < LONGEST_LINE / 2 ? 0 : column - LONGEST_LINE / 4;
        List<String> lines =
                new ArrayList<>(
                        List.of(
                                "line %d of %d differs, at column %d (- expected, + actual)"
                                        .formatted(first + 1, Math.max(wanted.size(), got.size()), column + 1)));
        wanted.subList(Math.max(0, first - LINES_BEFORE), first).forEach(line -> lines.add("  " + line));
        from(wanted, first).forEach(line -> lines.add("- " + line.substring(Math.min(begin, line.length()))));
        from(got, first).forEach(line -> lines.add("+ " + line.substring(Math.min(begin, line.length()))));
        return lines;
    }

    private static List<String> from(List<String> lines, int first) {
        return lines.subList(first, Math.min(first + LINES_THAT_DIFFER, lines.size()));
    }

    private static int column(String one, String other) {
        int column = 0;
        while (column < Math.min(one.length(), other.length()) && one.charAt(column) == other.charAt(column)) {
            column++;
        }
        return column;
    }

    /** Where it happened in code of this project; it is in no package, or in the bench. */
    private static List<StackTraceElement> places(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return Stream.of(root.getStackTrace())
                .filter(frame -> !frame.getClassName().contains(".") || frame.getClassName().startsWith("bench."))
                .toList();
    }

    private static String shortened(String line) {
        return line.length() <= LONGEST_LINE ? line : line.substring(0, LONGEST_LINE - 1) + "…";
    }
}
