package bench.report.explain.trace.print;

import module java.base;
import bench.base.text.Table;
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
        int newestEntry = table.indexes().size() - 1; // it always stays
        int oldestEntry = 0;
        while (oldestEntry < newestEntry && lines(table, oldestEntry).getFirst().length() > width) {
            oldestEntry++;
        }
        return Stream.concat(Stream.of(CAPTION), lines(table, oldestEntry).stream()).toList();
    }

    private static List<String> lines(RaftTable table, int oldestEntry) {
        List<String> headings = new ArrayList<>(List.of("node", "role", "term", "vote", "commit", "log"));
        headings.addAll(table.indexes().subList(oldestEntry, table.indexes().size()));

        List<List<String>> rows = new ArrayList<>();
        for (RaftTable.Row node : table.rows()) {
            List<String> cells = new ArrayList<>(List.of(node.node(), node.role(), Long.toString(node.term())));
            cells.add(node.vote().isEmpty() ? "-" : node.vote());
            cells.add(Long.toString(node.commit()));
            cells.add(node.terms().isEmpty() ? "-" : "");
            for (int entry = oldestEntry; entry < table.indexes().size(); entry++) {
                cells.add(entry < node.terms().size() ? node.terms().get(entry) : "");
            }
            rows.add(cells);
        }
        Table aligned = new Table(headings.stream().map(Table.Column::text).toList(), rows);
        return aligned.lines().stream().map(line -> "  " + line).toList();
    }
}
