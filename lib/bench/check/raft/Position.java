package bench.check.raft;

/** An entry of a log, by its term and its index. A greater position is more up to date (section 5.4.1). */
record Position(long term, long index) implements Comparable<Position> {

    /** Below every entry, also in a log whose first index is 0. */
    static final Position NONE = new Position(-1, -1);

    /** False for the dummy or the zeros with which a log begins. Index 0 may be either, so no verdict rests on it. */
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

    @Override
    public String toString() {
        return "entry " + index + " of term " + term;
    }
}
