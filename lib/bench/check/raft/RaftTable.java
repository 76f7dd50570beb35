package bench.check.raft;

import module java.base;

/**
 * The state of all nodes at one moment, as their messages imply it, with their logs side by side.
 *
 * @param indexes the heading of each column of the logs. In long logs it is a range, such as {@code 3-40}
 */
public record RaftTable(List<String> indexes, List<Row> rows) {

    /** Logs with more entries get ranges, and only their last ones. */
    private static final int MAX_COLUMNS = 10;

    /**
     * @param vote      for whom it has voted in its term; may be empty
     * @param terms     one for each column up to the end of its log; {@code ?} if no message has told it
     * @param committed how many of those columns are at or below its commit index
     */
    public record Row(
            String node, String role, long term, String vote, long commit, List<String> terms, int committed) {}

    /** The page's {@code terms.js} chooses its columns in the same way. */
    static RaftTable of(SequencedMap<String, ServerState> states, Logs logs) {
        long base = logs.baseIndex();
        long longest = states.values().stream().mapToLong(ServerState::lastIndex).reduce(base, Math::max);
        NavigableSet<Long> all = new TreeSet<>(Set.of(base));
        if (longest - base <= MAX_COLUMNS) {
            LongStream.rangeClosed(base, longest).forEach(all::add);
        }
        for (ServerState state : states.values()) {
            logs.endsOfTerms(state.last()).forEach(end -> all.add(Math.clamp(end.index(), base, longest)));
            all.add(Math.clamp(state.commit(), base, longest));
        }
        List<Long> ends = all.stream().skip(Math.max(1, all.size() - MAX_COLUMNS)).toList();
        return new RaftTable(
                ends.stream().map(end -> heading(all.lower(end) + 1, end)).toList(),
                states.keySet().stream().map(node -> row(node, states.get(node), logs, ends)).toList());
    }

    private static String heading(long first, long last) {
        return first < last ? first + "-" + last : Long.toString(last);
    }

    private static Row row(String node, ServerState state, Logs logs, List<Long> ends) {
        List<Long> own = ends.stream().filter(end -> end <= state.lastIndex()).toList();
        List<String> terms =
                own.stream()
                        .map(end -> logs.at(state.last(), end))
                        .map(entry -> entry.equals(Position.NONE) ? "?" : Long.toString(entry.term()))
                        .toList();
        return new Row(
                node,
                state.role(),
                state.term(),
                state.vote(),
                state.commit(),
                terms,
                (int) own.stream().filter(end -> end <= state.commit()).count());
    }
}
