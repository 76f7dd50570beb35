package bench.report.explain.trace.print;

import module java.base;
import bench.base.text.Printable;

/** Breaks a step or a line of code into rows. Unlike prose, these can go on for a whole row without a blank. */
final class RowBreaker {
    private static final String INDENT = "    ";

    /** Before a reply or an outcome, at a blank, and after a comma. A value stays with its count. */
    private static final List<Pattern> GOOD_BREAKS =
            Stream.of(" ⇒| \\((?!\\d+×\\))", " (?!\\(\\d+×\\))", "(?<=,)").map(Pattern::compile).toList();

    private static final Pattern OUTSIDE_A_WORD = Pattern.compile("(?U) |(?<=[^\\w.\"'-])|(?=\\.\\p{L})");

    private RowBreaker() {}

    /** All rows but the first are indented. A word is only broken if it is longer than its row. */
    static List<String> rows(String text, int firstColumns, int columns) {
        List<String> rows = new ArrayList<>();
        String rest = text;
        for (int room = firstColumns; Printable.width(rest) > room; room = columns) {
            int end = endOfRow(rest, room);
            rows.add(rest.substring(0, end).stripTrailing());
            rest = INDENT + rest.substring(end).stripLeading();
        }
        rows.add(rest);
        return rows;
    }

    private static int endOfRow(String text, int columns) {
        int limit = Math.min(columns, text.length() - 1);
        while (Printable.width(text.substring(0, limit)) > columns || Character.isLowSurrogate(text.charAt(limit))) {
            limit--;
        }
        for (Pattern place : GOOD_BREAKS) {
            int end = last(place, text, limit);
            if (end > limit / 2) {
                return end;
            }
        }
        int end = last(OUTSIDE_A_WORD, text, limit);
        return text.substring(0, end).isBlank() ? limit : end;
    }

    private static int last(Pattern place, String text, int limit) {
        return place.matcher(text)
                .results()
                .mapToInt(MatchResult::start)
                .takeWhile(start -> start <= limit)
                .max()
                .orElse(0);
    }
}
