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

    /** The number of spaces before each column of costs. */
    private static final int COST_GAP = 2;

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
            lines.addAll(costLines(costs));
        }
        return String.join("\n", lines);
    }

    private String progressLine(Person person) {
        String name = truncate(Printable.text(person.name()), NAME_WIDTH);
        String line =
                PROGRESS_FORMAT.formatted(name, table.score(person), person.firstFailedLevel(), person.explanation());
        return truncate(line.stripTrailing(), TERMINAL_WIDTH);
    }

    /** Returns the table of costs. A heading takes three rows, so that all columns fit the terminal. */
    private List<String> costLines(List<List<String>> costs) {
        List<List<String>> headings =
                List.of(
                        ClassroomTable.costRow("", CostColumn::level),
                        ClassroomTable.costRow("", column -> column.metric().quantity()),
                        ClassroomTable.costRow("name", column -> column.metric().unit().strip()));
        String format = costFormat(Stream.concat(headings.stream(), costs.stream()).toList());

        List<String> lines = new ArrayList<>();
        headings.forEach(row -> lines.add(dim.apply(costLine(format, row))));
        costs.forEach(row -> lines.add(costLine(format, row)));
        return lines;
    }

    /** Returns the format for these rows: the name is aligned to the left, and the values to the right. */
    private static String costFormat(List<List<String>> rows) {
        StringBuilder format = new StringBuilder("%-" + NAME_WIDTH + "s");
        for (int column = 1; column < rows.getFirst().size(); column++) {
            int width = 0;
            for (List<String> row : rows) {
                width = Math.max(width, row.get(column).length());
            }
            format.append("%").append(COST_GAP + width).append("s");
        }
        return format.toString();
    }

    private static String costLine(String format, List<String> row) {
        return format.formatted(row.stream().map(cell -> truncate(Printable.text(cell), NAME_WIDTH)).toArray());
    }

    private static String truncate(String text, int maxLength) {
        return text.length() <= maxLength ? text : text.substring(0, maxLength - 1) + "…";
    }
}
