package bench.check.raft;

/**
 * What the messages imply about a node at one moment, as far as people get to see it.
 *
 * @param vote      for whom it has voted in its term. Empty if it has not, and two names if it has voted twice
 * @param lastTerm  the term of its last entry
 * @param lastIndex the index of that entry, or the one before the first entry if its log is empty
 */
public record ServerState(String role, long term, String vote, long commit, long lastTerm, long lastIndex) {

    Position last() {
        return new Position(lastTerm, lastIndex);
    }
}
