package bench.base.text;

import module java.base;
import tools.jackson.dataformat.csv.CsvMapper;
import tools.jackson.dataformat.csv.CsvWriteFeature;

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

    /** Quotes only the cells that need it. */
    private static final CsvMapper CSV = CsvMapper.builder().enable(CsvWriteFeature.STRICT_CHECK_FOR_QUOTING).build();

    private Csv() {}

    /** Returns the text of the CSV file. A null value becomes an empty cell. */
    public static String format(List<List<Object>> rows) {
        List<List<String>> cells = rows.stream().map(row -> row.stream().map(Csv::cell).toList()).toList();
        String text = CSV.writeValueAsString(cells);
        boolean isAscii = text.chars().allMatch(c -> c <= MAX_ASCII);
        return isAscii ? text : BYTE_ORDER_MARK + text;
    }

    private static String cell(Object value) {
        String text = Objects.toString(value, "");
        boolean looksLikeFormula = !(value instanceof Number) && FORMULA.matcher(text).matches();
        if (looksLikeFormula) {
            text = "'" + text; // a leading apostrophe marks a cell as text
        }
        return Printable.text(text);
    }
}
