package bench.check.raft;

/**
 * Identifies an entry of a Raft log by its term and its index. Positions are ordered by term and then by index, so a
 * log with a greater last position is more up to date (section 5.4.1 of the Raft paper).
 */
record Position(long term, long index) implements Comparable<Position> {

    /** No entry, or an unknown one. It is below every entry, even in a log whose first index is 0. */
    static final Position NONE = new Position(-1, -1);

    /**
     * Whether this is certainly a real entry, rather than a dummy entry or the zeros that stand for an empty log. Index
     * 0 is real in some implementations and not in others, so no verdict rests on it.
     */
    boolean isEntry() {
        return term > 0 && index > 0;
    }

    Position min(Position other) {
        return compareTo(other) <= 0 ? this : other;
    }

    @Override
    public int compareTo(Position other) {
        return term != other.term ? Long.compare(term, other.term) : Long.compare(index, other.index);
    }

    /** Replaces the generated method, which is slow without the optimizing compiler: each sent entry is looked up. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Position position && term == position.term && index == position.index;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(term * 1_000_003 + index);
    }

    @Override
    public String toString() {
        return "entry " + index + " of term " + term;
    }
}
