package bench.check.raft;

import module java.base;

/**
 * Reconstructs the term of each entry in any node's Raft log, from nothing but the last entry of that log.
 *
 * <p>This is possible because only the leader of a term creates entries of that term, and appends them one after the
 * other. So each term begins after the same entry in all logs. For example, if term 3 began after entry 4 of term 1,
 * then a log that ends with entry 6 of term 3 has term 3 at indexes 5 and 6, and term 1 at index 4.
 */
final class Logs {

    /** By term, the position of the entry that precedes the term's first entry. */
    private final Map<Long, Position> termBeginnings = new HashMap<>();

    /** The highest index that a leader has named with a term of 0 or less, as for a dummy entry or an empty log. */
    private OptionalLong dummyIndex = OptionalLong.empty();

    /** Notes a position that a leader has named, to learn at which index real entries begin. */
    void notePosition(Position named) {
        if (named.term() <= 0) {
            long highestSoFar = dummyIndex.orElse(Position.NONE.index());
            dummyIndex = OptionalLong.of(Math.max(named.index(), highestSoFar));
        }
    }

    /** Notes that an entry of this term follows a position. That is the term's beginning, if their terms differ. */
    void noteTermBeginning(long term, Position after) {
        if (after.term() < term) {
            termBeginnings.put(term, after);
        }
    }

    /** Returns the index before the first real entry: usually 0, but -1 if that entry has index 0. */
    long baseIndex() {
        return dummyIndex.orElse(0);
    }

    /** Whether a position is a real entry. Unlike {@link Position#isEntry}, accepts index 0 if logs begin there. */
    boolean hasEntryAt(Position position) {
        return position.term() > 0 && position.index() > Math.min(baseIndex(), 0);
    }

    /** Returns, by term, the position after which the term begins, as a list {@code [term, index]}. */
    Map<Long, List<Long>> termBeginnings() {
        Map<Long, List<Long>> byTerm = new TreeMap<>();
        termBeginnings.forEach((term, after) -> byTerm.put(term, List.of(after.term(), after.index())));
        return byTerm;
    }

    /** Returns the last position of each term in the log that ends with {@code last}, newest first, as far as known. */
    List<Position> endsOfTerms(Position last) {
        List<Position> ends = new ArrayList<>();
        for (Position end = last; end != null; end = termBeginnings.get(end.term())) {
            ends.add(end);
        }
        return ends;
    }

    /** Returns the position at an index of the log that ends with {@code last}, or {@link Position#NONE} if unknown. */
    Position positionAt(Position last, long index) {
        Position end = last;
        while (end != null) {
            Position beforeTerm = termBeginnings.get(end.term());
            boolean isWithinTerm = beforeTerm != null && beforeTerm.index() < index && index < end.index();
            if (index == end.index() || isWithinTerm) {
                return new Position(end.term(), index);
            }
            end = beforeTerm;
        }
        return Position.NONE;
    }
}
