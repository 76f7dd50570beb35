package bench.report.explain.trace.print;

import module java.base;
import bench.base.text.Printable;
import bench.check.raft.RaftTable;
import bench.report.explain.trace.Trace;

/** Lays the last {@link RaftTable} of a trace out for a console. */
final class RaftRows {

    /** Those of node, role, term, vote and commit. */
    private static final int STATE_COLUMNS = 5;

    private RaftRows() {}

    /** The table after the last step; no rows if the trace has none. The oldest entries yield if it is too wide. */
    static List<String> of(Trace trace, int width) {
        if (trace.raft().isEmpty()) {
            return List.of();
        }
        RaftTable table = trace.raft().getLast();
        List<List<String>> columns =
                new ArrayList<>(
                        List.of(
                                column(table, "node", RaftTable.Row::node),
                                column(table, "role", RaftTable.Row::role),
                                column(table, "term", RaftTable.Row::term),
                                column(table, "vote", row -> row.vote().isEmpty() ? "-" : row.vote()),
                                column(table, "commit", RaftTable.Row::commit),
                                column(table, "log", row -> row.terms().isEmpty() ? "-" : "")));
        IntStream.range(0, table.indexes().size())
                .forEach(i ->
                        columns.add(
                                column(
                                        table,
                                        table.indexes().get(i),
                                        row -> i < row.terms().size() ? row.terms().get(i) : "")));
        while (columns.size() > STATE_COLUMNS + 2 && line(columns, 0).length() > width) {
            columns.remove(STATE_COLUMNS + 1);
        }
        String caption = "  What the messages imply at the end, with the term at each index of the log:";
        return Stream.concat(
                        Stream.of(caption),
                        IntStream.rangeClosed(0, table.rows().size())
                                .mapToObj(row -> line(columns, row).stripTrailing()))
                .toList();
    }

    private static List<String> column(RaftTable table, String heading, Function<RaftTable.Row, Object> cell) {
        List<String> cells =
                Stream.concat(Stream.of(heading), table.rows().stream().map(cell))
                        .map(each -> Printable.text(each.toString()))
                        .toList();
        int width = cells.stream().mapToInt(String::length).max().orElseThrow();
        return cells.stream().map(each -> each + " ".repeat(width - each.length())).toList();
    }

    private static String line(List<List<String>> columns, int row) {
        return columns.stream().map(column -> "  " + column.get(row)).collect(Collectors.joining());
    }
}
