package bench.check.raft;

/**
 * The state of one Raft node at one moment, as its messages imply it. Traces and reports show it to the user.
 *
 * @param role      "follower", "candidate", "leader" or "down"
 * @param vote      the node that it has voted for in its term; empty if none, and "n1,n2" if it has voted twice
 * @param commit    its commit index
 * @param lastTerm  the term of its last log entry
 * @param lastIndex the index of that entry, or the index before the first entry if the log is empty
 */
public record ServerState(String role, long term, String vote, long commit, long lastTerm, long lastIndex) {

    Position logEnd() {
        return new Position(lastTerm, lastIndex);
    }
}
