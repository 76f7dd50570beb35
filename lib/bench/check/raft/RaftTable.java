package bench.check.raft;

import module java.base;

/**
 * A table of all Raft nodes at one moment, as their messages imply it. It has a row for each node, and shows the logs
 * side by side: each column stands for a log index, and each cell has the term of that entry.
 *
 * @param indexes the heading of each column of the logs. In long logs a column covers a range, such as {@code 3-40}
 */
public record RaftTable(List<String> indexes, List<Row> rows) {

    /** Longer logs are shown as ranges of indexes, and only the last ranges are shown, so that a row fits a line. */
    private static final int MAX_COLUMNS = 10;

    /**
     * One node's state and log.
     *
     * @param vote      the node that it has voted for in its term; empty if none
     * @param commit    its commit index
     * @param terms     the term for each column up to the end of its log; {@code ?} if no message has revealed it
     * @param committed how many of those columns are at or below its commit index
     */
    public record Row(
            String node, String role, long term, String vote, long commit, List<String> terms, int committed) {}

    static RaftTable of(SequencedMap<String, ServerState> states, Logs logs) {
        NavigableSet<Long> boundaries = columnBoundaries(states.values(), logs);
        int hidden = Math.max(1, boundaries.size() - MAX_COLUMNS); // the lowest boundary never ends a column
        List<Long> columnEnds = boundaries.stream().skip(hidden).toList();

        List<String> headings = columnEnds.stream().map(end -> heading(boundaries.lower(end) + 1, end)).toList();
        List<Row> rows = states.keySet().stream().map(node -> row(node, states.get(node), logs, columnEnds)).toList();
        return new RaftTable(headings, rows);
    }

    /**
     * Returns the index before the first entry, and each index at which a column ends. If the logs are short, each
     * entry gets a column. Otherwise a column ends wherever any node's term changes, its log ends, or its commit index
     * is. The HTML report's {@code terms.js} chooses its columns in the same way.
     */
    private static NavigableSet<Long> columnBoundaries(Collection<ServerState> states, Logs logs) {
        long baseIndex = logs.baseIndex();
        long highestIndex = states.stream().mapToLong(ServerState::lastIndex).reduce(baseIndex, Math::max);

        NavigableSet<Long> boundaries = new TreeSet<>(Set.of(baseIndex));
        if (highestIndex - baseIndex <= MAX_COLUMNS) {
            LongStream.rangeClosed(baseIndex, highestIndex).forEach(boundaries::add);
        }
        for (ServerState state : states) {
            for (Position endOfTerm : logs.endsOfTerms(state.logEnd())) {
                boundaries.add(Math.clamp(endOfTerm.index(), baseIndex, highestIndex));
            }
            boundaries.add(Math.clamp(state.commit(), baseIndex, highestIndex));
        }
        return boundaries;
    }

    private static String heading(long firstIndex, long lastIndex) {
        return firstIndex < lastIndex ? firstIndex + "-" + lastIndex : Long.toString(lastIndex);
    }

    private static Row row(String node, ServerState state, Logs logs, List<Long> columnEnds) {
        List<Long> endsInLog = columnEnds.stream().filter(end -> end <= state.lastIndex()).toList();
        List<String> terms = endsInLog.stream().map(end -> cell(logs.positionAt(state.logEnd(), end))).toList();
        int committed = (int) endsInLog.stream().filter(end -> end <= state.commit()).count();
        return new Row(node, state.role(), state.term(), state.vote(), state.commit(), terms, committed);
    }

    private static String cell(Position entry) {
        return entry.equals(Position.NONE) ? "?" : Long.toString(entry.term());
    }
}
