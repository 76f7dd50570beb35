package bench.report.explain.trace.print;

import module java.base;
import bench.base.text.Printable;
import bench.check.raft.RaftTable;
import bench.report.explain.trace.Trace;

/**
 * Lays out the state of Raft's nodes at the end of a trace, as a table for a console. The numbered columns are the
 * indexes of the log, or ranges of them in a long log, and their cells have the terms of the entries:
 *
 * <pre>
 *   node  role      term  vote  commit  log  1  2
 *   n0    leader    2     n0    1            1  2
 *   n1    follower  2     n0    1            1
 * </pre>
 */
final class RaftRows {

    private static final String CAPTION =
            "  What the messages imply at the end, with the term at each index of the log:";

    private RaftRows() {}

    /** Returns the rows, or none if the trace has no Raft tables. If they are too wide, the oldest entries are cut. */
    static List<String> render(Trace trace, int width) {
        if (trace.raft().isEmpty()) {
            return List.of();
        }
        RaftTable table = trace.raft().getLast();

        List<List<String>> columns = stateColumns(table);
        int oldestEntryColumn = columns.size();
        for (int i = 0; i < table.indexes().size(); i++) {
            columns.add(entryColumn(table, i));
        }
        // The newest entry always stays.
        while (columns.size() > oldestEntryColumn + 1 && joinCells(columns, 0).length() > width) {
            columns.remove(oldestEntryColumn);
        }

        List<String> rows = new ArrayList<>(List.of(CAPTION));
        int rowsWithHeading = table.rows().size() + 1;
        for (int row = 0; row < rowsWithHeading; row++) {
            rows.add(joinCells(columns, row).stripTrailing());
        }
        return rows;
    }

    /** Returns a mutable list of the columns that precede the entries of the log. */
    private static List<List<String>> stateColumns(RaftTable table) {
        List<List<String>> columns = new ArrayList<>();
        columns.add(column(table, "node", RaftTable.Row::node));
        columns.add(column(table, "role", RaftTable.Row::role));
        columns.add(column(table, "term", RaftTable.Row::term));
        columns.add(column(table, "vote", row -> row.vote().isEmpty() ? "-" : row.vote()));
        columns.add(column(table, "commit", RaftTable.Row::commit));
        columns.add(column(table, "log", row -> row.terms().isEmpty() ? "-" : ""));
        return columns;
    }

    private static List<String> entryColumn(RaftTable table, int entry) {
        String heading = table.indexes().get(entry);
        return column(table, heading, row -> entry < row.terms().size() ? row.terms().get(entry) : "");
    }

    /** Returns the heading and a cell for each node, all padded to the same width. */
    private static List<String> column(RaftTable table, String heading, Function<RaftTable.Row, Object> valueOf) {
        List<String> cells =
                Stream.concat(Stream.of(heading), table.rows().stream().map(valueOf))
                        .map(value -> Printable.text(value.toString()))
                        .toList();
        int width = cells.stream().mapToInt(String::length).max().orElseThrow();
        return cells.stream().map(cell -> cell + " ".repeat(width - cell.length())).toList();
    }

    /** Returns one row of the table. Row 0 has the headings. */
    private static String joinCells(List<List<String>> columns, int row) {
        return columns.stream().map(column -> "  " + column.get(row)).collect(Collectors.joining());
    }
}
