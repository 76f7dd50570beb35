package bench.check.raft;

import module java.base;

/**
 * The shape of all logs of a run. The entries of one term follow each other, and only its leader makes them. So with
 * the position after which each term begins, the last position of a log determines all its terms.
 */
final class Logs {

    private final Map<Long, Position> beginnings = new HashMap<>();

    /** The highest index that a leader has named without a term. */
    private OptionalLong dummyIndex = OptionalLong.empty();

    void notePosition(Position named) {
        if (named.term() <= 0) {
            dummyIndex = OptionalLong.of(Math.max(named.index(), dummyIndex.orElse(Position.NONE.index())));
        }
    }

    /** The index before the first real entry: usually 0, but -1 if that entry has index 0. */
    long baseIndex() {
        return dummyIndex.orElse(0);
    }

    boolean hasEntryAt(Position position) {
        return position.term() > 0 && position.index() > Math.min(baseIndex(), 0);
    }

    /** By term, the position after which it begins, as term and index. */
    Map<Long, List<Long>> beginnings() {
        Map<Long, List<Long>> all = new TreeMap<>();
        beginnings.forEach((term, after) -> all.put(term, List.of(after.term(), after.index())));
        return all;
    }

    void noteBeginning(long term, Position after) {
        if (after.term() < term) {
            beginnings.put(term, after);
        }
    }

    /** The last position of each term in a log, the newest first, as far as the messages tell. */
    List<Position> endsOfTerms(Position last) {
        return Stream.iterate(last, Objects::nonNull, end -> beginnings.get(end.term())).toList();
    }

    /** The position at an index of the log that ends with {@code last}. {@link Position#NONE} if that is unknown. */
    Position at(Position last, long index) {
        for (Position end : endsOfTerms(last)) {
            if (index == end.index()
                    || index < end.index()
                            && beginnings.containsKey(end.term())
                            && index > beginnings.get(end.term()).index()) {
                return new Position(end.term(), index);
            }
        }
        return Position.NONE;
    }
}
