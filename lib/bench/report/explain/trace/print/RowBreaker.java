package bench.report.explain.trace.print;

import module java.base;
import bench.base.text.Printable;

/**
 * Breaks the text of a trace's step, or a line of code, into rows that fit a terminal. Unlike prose, such a text may
 * have no blank in a whole row, as in a long JSON list. So it is also broken at punctuation.
 */
final class RowBreaker {
    /** The indentation of all rows but the first. */
    private static final String INDENT = "    ";

    /** The places at which to break, the best first. A value is never parted from its count, as in {@code 7 (12×)}. */
    private static final List<Pattern> GOOD_BREAKS =
            List.of(
                    Pattern.compile(" ⇒| \\((?!\\d+×\\))"), // before a reply, or before a remark in parentheses
                    Pattern.compile(" (?!\\(\\d+×\\))"), // at a blank
                    Pattern.compile("(?<=,)")); // after a comma

    /** Any place that splits no word or number: at a blank, after most punctuation, or before a dot and a letter. */
    private static final Pattern OUTSIDE_A_WORD = Pattern.compile("(?U) |(?<=[^\\w.\"'-])|(?=\\.\\p{L})");

    private RowBreaker() {}

    /** Breaks a text into rows of at most this many columns. A word is only broken if it is longer than its row. */
    static List<String> wrap(String text, int columns) {
        return wrap(text, columns, columns);
    }

    /** Breaks a text into a mutable list of rows, the first of which has a width of its own. */
    static List<String> wrap(String text, int firstRowColumns, int otherRowColumns) {
        List<String> rows = new ArrayList<>();
        String rest = text;
        int columns = firstRowColumns;
        while (Printable.width(rest) > columns) {
            int end = endOfRow(rest, columns);
            rows.add(rest.substring(0, end).stripTrailing());
            rest = INDENT + rest.substring(end).stripLeading();
            columns = otherRowColumns;
        }
        rows.add(rest);
        return rows;
    }

    /** Returns the index at which to break a text that is too wide. A good break must fill more than half the row. */
    private static int endOfRow(String text, int columns) {
        int limit = longestFittingPrefix(text, columns);
        for (Pattern goodBreak : GOOD_BREAKS) {
            int end = lastMatchUpTo(limit, goodBreak, text);
            if (end > limit / 2) {
                return end;
            }
        }

        int end = lastMatchUpTo(limit, OUTSIDE_A_WORD, text);
        boolean isOneLongWord = text.substring(0, end).isBlank();
        return isOneLongWord ? limit : end;
    }

    /** Returns how many chars fit into a row. Some take two columns, and a surrogate pair must not be split. */
    private static int longestFittingPrefix(String text, int columns) {
        int length = Math.min(columns, text.length() - 1);
        while (Printable.width(text.substring(0, length)) > columns || Character.isLowSurrogate(text.charAt(length))) {
            length--;
        }
        return length;
    }

    /** Returns the start of the last match that starts at the limit or before it; 0 if there is none. */
    private static int lastMatchUpTo(int limit, Pattern pattern, String text) {
        IntStream starts = pattern.matcher(text).results().mapToInt(MatchResult::start);
        return starts.takeWhile(start -> start <= limit).max().orElse(0);
    }
}
