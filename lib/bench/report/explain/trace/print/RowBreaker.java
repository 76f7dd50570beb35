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

    /** Rules out a break before a lone number in parentheses, such as (3) or (5%), which qualifies the word before. */
    private static final String NO_NUMBER_FOLLOWS = "(?!\\(\\d+[^\\s\\w]?\\))";

    private static final Pattern BEFORE_PARENTHESIS = Pattern.compile(" " + NO_NUMBER_FOLLOWS + "\\(");
    private static final Pattern AT_BLANK = Pattern.compile(" " + NO_NUMBER_FOLLOWS);
    private static final Pattern AFTER_COMMA = Pattern.compile("(?<=,)");

    /** Any place that splits no word or number: at a blank, after most punctuation, or before a dot and a letter. */
    private static final Pattern OUTSIDE_A_WORD = Pattern.compile("(?U) |(?<=[^\\w.\"'-])|(?=\\.\\p{L})");

    private RowBreaker() {}

    /** Breaks a text into rows of at most this many columns. A word is only broken if it is longer than its row. */
    static List<String> wrap(String text, int columns) {
        return wrap(text, "", columns, columns);
    }

    /**
     * Breaks a text of two clauses into rows, the first of which has a width of its own.
     *
     * @param secondClause begins with a blank, which is a preferred place for a break; may be empty
     */
    static List<String> wrap(String firstClause, String secondClause, int firstRowColumns, int otherRowColumns) {
        List<String> rows = new ArrayList<>();
        String rest = firstClause + secondClause;
        int columns = firstRowColumns;
        while (Printable.width(rest) > columns) {
            int end = endOfRow(rest, rest.length() - secondClause.length(), columns);
            rows.add(rest.substring(0, end).stripTrailing());
            rest = INDENT + rest.substring(end).stripLeading();
            columns = otherRowColumns;
        }
        rows.add(rest);
        return rows;
    }

    /** Returns the index at which to break a text that is too wide. A good break must fill more than half the row. */
    private static int endOfRow(String text, int endOfFirstClause, int columns) {
        int limit = longestFittingPrefix(text, columns);
        int betweenClauses = endOfFirstClause <= limit ? endOfFirstClause : 0;
        List<Integer> bestFirst =
                List.of(
                        Math.max(betweenClauses, lastMatchUpTo(limit, BEFORE_PARENTHESIS, text)),
                        lastMatchUpTo(limit, AT_BLANK, text),
                        lastMatchUpTo(limit, AFTER_COMMA, text));
        for (int end : bestFirst) {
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
