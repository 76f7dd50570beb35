package bench.base.text;

import module java.base;

/** Writes a table for a spreadsheet, in which text stays text. */
public final class Csv {

    /** What a spreadsheet takes for the beginning of a formula, also in the wide letters of East Asia. */
    private static final Pattern FORMULA = Pattern.compile("(?s)[=+\\-@\\t\\r\uFF1D\uFF0B\uFF0D\uFF20].*");

    /** Some spreadsheets take text for an old encoding unless it begins with this mark; ASCII needs none. */
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private Csv() {}

    /** The whole file. What is null is an empty cell. */
    public static String write(List<List<Object>> rows) {
        String text =
                rows.stream()
                        .map(row -> row.stream().map(Csv::cell).collect(Collectors.joining(",", "", "\n")))
                        .collect(Collectors.joining());
        return (text.chars().allMatch(c -> c < 0x80) ? "" : BYTE_ORDER_MARK) + text;
    }

    /** An apostrophe in front keeps a spreadsheet from computing a text. */
    private static String cell(Object value) {
        String text = Objects.toString(value, "");
        String safe = Printable.text(!(value instanceof Number) && FORMULA.matcher(text).matches() ? "'" + text : text);
        return safe.matches("[^\",]*") ? safe : "\"" + safe.replace("\"", "\"\"") + "\"";
    }
}
