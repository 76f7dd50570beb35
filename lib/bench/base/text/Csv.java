package bench.base.text;

import module java.base;

/**
 * Formats a table as CSV for a spreadsheet. Text that looks like a formula is escaped, so that the spreadsheet does not
 * evaluate it (CSV injection).
 */
public final class Csv {

    /** Matches text that a spreadsheet takes for a formula. The last four characters are full-width =, +, - and @. */
    private static final Pattern FORMULA = Pattern.compile("(?s)[=+\\-@\\t\\r\uFF1D\uFF0B\uFF0D\uFF20].*");

    /** Without this mark, some spreadsheets read UTF-8 as a legacy encoding. Pure ASCII does not need it. */
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private static final int MAX_ASCII = 0x7F;

    private Csv() {}

    /** Returns the text of the CSV file. A null value becomes an empty cell. */
    public static String format(List<List<Object>> rows) {
        String text = rows.stream().map(Csv::line).collect(Collectors.joining());
        boolean isAscii = text.chars().allMatch(c -> c <= MAX_ASCII);
        return isAscii ? text : BYTE_ORDER_MARK + text;
    }

    private static String line(List<Object> row) {
        return row.stream().map(Csv::cell).collect(Collectors.joining(",")) + "\n";
    }

    private static String cell(Object value) {
        String text = Objects.toString(value, "");
        boolean looksLikeFormula = !(value instanceof Number) && FORMULA.matcher(text).matches();
        if (looksLikeFormula) {
            text = "'" + text; // a leading apostrophe marks a cell as text
        }

        String printable = Printable.text(text);
        boolean needsQuotes = printable.contains("\"") || printable.contains(",");
        return needsQuotes ? "\"" + printable.replace("\"", "\"\"") + "\"" : printable;
    }
}
