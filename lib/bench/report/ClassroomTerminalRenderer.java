package bench.report;

import module java.base;
import bench.base.text.Printable;
import bench.report.ClassroomTable.Person;

/**
 * Lays out a teacher's overview of a class in columns of fixed width, for a terminal.
 *
 * @param dim  styles headings and notes
 * @param good styles the line of a person who has no failure or warning
 */
record ClassroomTerminalRenderer(ClassroomTable table, UnaryOperator<String> dim, UnaryOperator<String> good) {

    /** The width of the terminal that the lines must fit, in characters. */
    private static final int TERMINAL_WIDTH = 100;

    private static final int NAME_WIDTH = 24;

    /** The number of spaces by which a column of costs is wider than its heading. */
    private static final int COST_PADDING = 2;

    /** The format of a person's line in the terminal: name, passed levels, failing level, and reason. */
    private static final String PROGRESS_FORMAT = "%-" + NAME_WIDTH + "s %-8s %-5s %s";

    /** Returns a line for each person, another for any copied files, and then the costs. */
    String render() {
        List<String> lines = new ArrayList<>();
        lines.add(dim.apply(PROGRESS_FORMAT.formatted("name", "passed", "fails", "why")));
        for (Person person : table.people()) {
            String line = progressLine(person);
            lines.add(person.explanation().isEmpty() ? good.apply(line) : line);
            if (!person.copiedSolutions().isEmpty()) {
                lines.add(dim.apply(truncate("  " + person.noteOnCopies(), TERMINAL_WIDTH)));
            }
        }

        List<List<String>> costs = table.costRows();
        if (!costs.isEmpty()) {
            lines.add("");
            lines.add(ClassroomTable.COST_TITLE);
            lines.add(dim.apply(costLine(ClassroomTable.costRow("", CostColumn::level))));
            lines.add(dim.apply(costLine(ClassroomTable.costRow("name", column -> column.metric().heading()))));
            costs.forEach(row -> lines.add(costLine(row)));
        }
        return String.join("\n", lines);
    }

    private String progressLine(Person person) {
        String name = truncate(Printable.text(person.name()), NAME_WIDTH);
        String line =
                PROGRESS_FORMAT.formatted(name, table.score(person), person.firstFailedLevel(), person.explanation());
        return truncate(line.stripTrailing(), TERMINAL_WIDTH);
    }

    /** Lays out a row of costs for the terminal: the name is aligned to the left, and the values to the right. */
    private static String costLine(List<String> row) {
        StringBuilder format = new StringBuilder("%-" + NAME_WIDTH + "s");
        for (CostColumn column : CostColumn.ALL) {
            int width = column.metric().heading().length() + COST_PADDING;
            format.append(" %").append(width).append("s");
        }
        Object[] cells = row.stream().map(cell -> truncate(Printable.text(cell), NAME_WIDTH)).toArray();
        return format.toString().formatted(cells);
    }

    private static String truncate(String text, int maxLength) {
        return text.length() <= maxLength ? text : text.substring(0, maxLength - 1) + "…";
    }
}
