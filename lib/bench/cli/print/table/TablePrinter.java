package bench.cli.print.table;

import module java.base;
import bench.base.term.TerminalStream;
import bench.base.text.LineWrapper;

/**
 * Prints a table with aligned columns that fits the width of the terminal.
 *
 * <p>A column with nothing but its heading is left out. The last column may hold long text, which is wrapped. That text
 * is a list of facts separated by "; ", and lines break between facts before they break within one.
 */
public record TablePrinter(TerminalStream out) {

    /** Stands before each column. */
    private static final String GAP = "  ";

    /** The text of the last column is never wrapped to fewer characters than this. */
    private static final int MIN_WRAP_WIDTH = 24;

    /** The width that the last cell gets if it has to move to a line of its own. */
    private static final int OWN_LINE_WIDTH = 2 * MIN_WRAP_WIDTH;

    /** The indent of the continuation lines of a single fact. */
    private static final int FACT_INDENT = 2;

    /**
     * Prints an empty line and the table.
     *
     * @param table          the rows, beginning with the headings. All rows have the same number of cells
     * @param isRightAligned tells by its index whether a column is aligned to the right, as numbers are
     */
    public void print(List<List<String>> table, IntPredicate isRightAligned) {
        int[] columns =
                IntStream.range(0, table.getFirst().size()).filter(column -> hasContent(table, column)).toArray();

        out.println();
        for (List<String> row : table) {
            StringBuilder line = new StringBuilder();
            int lastCellStart = 0;
            for (int column : columns) {
                line.append(GAP);
                lastCellStart = line.length();

                String cell = row.get(column);
                String padding = " ".repeat(width(table, column) - cell.length());
                line.append(isRightAligned.test(column) ? padding + cell : cell + padding);
            }
            printRow(line.substring(0, lastCellStart), line.substring(lastCellStart).stripTrailing());
        }
    }

    private static boolean hasContent(List<List<String>> table, int column) {
        return table.stream().skip(1).anyMatch(row -> !row.get(column).isEmpty());
    }

    private static int width(List<List<String>> table, int column) {
        return table.stream().mapToInt(row -> row.get(column).length()).max().orElseThrow();
    }

    /** Prints a row. If the leading cells leave too little room, the last cell begins on the next line. */
    private void printRow(String leadingCells, String lastCell) {
        int room = out.columns() - leadingCells.length();
        boolean lacksRoom = !lastCell.isEmpty() && room < Math.min(lastCell.length(), MIN_WRAP_WIDTH);
        if (lacksRoom && !leadingCells.isBlank()) {
            out.println(leadingCells.stripTrailing());
            printWrapped(" ".repeat(Math.max(0, out.columns() - OWN_LINE_WIDTH)), lastCell);
        } else {
            printWrapped(leadingCells, lastCell);
        }
    }

    /** Prints a prefix and a list of facts. Further lines of the facts begin below the first one. */
    private void printWrapped(String prefix, String facts) {
        int width = Math.max(MIN_WRAP_WIDTH, out.columns() - prefix.length());
        String indented = wrap(facts, width).replace("\n", "\n" + " ".repeat(prefix.length()));
        out.println((prefix + indented).stripTrailing());
    }

    /** Returns the facts unchanged if they fit on one line. Otherwise each fact begins a line. */
    private static String wrap(String facts, int width) {
        if (facts.length() <= width) {
            return facts;
        }
        return Stream.of(facts.split("; "))
                .map(fact -> LineWrapper.wrap(fact, FACT_INDENT, width))
                .collect(Collectors.joining("\n"));
    }
}
