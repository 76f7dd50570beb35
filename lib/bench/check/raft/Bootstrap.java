package bench.check.raft;

import module java.base;
import bench.check.raft.RaftMessage.AppendEntries;
import bench.check.raft.RaftMessage.RequestVote;

/**
 * Recognizes the entries with which every node's Raft log may begin. Libraries write such <i>bootstrap entries</i>
 * before a node starts, and store the cluster's members in them. For example, each node of hashicorp/raft has entry 1
 * of term 1, and the first election is for term 2. These entries count as committed, and as present on all nodes.
 *
 * <p>They are the log that the run's first leader had when it first asked for votes. Their terms must be before all
 * terms in which a node has asked for a vote or led, so that no leader can have created them.
 */
final class Bootstrap {

    /** The lowest term in which a node has asked for a vote or led. */
    private long firstElectionTerm = Long.MAX_VALUE;

    /** By candidate, the end of its log as it has declared it in its first request for votes. */
    private final Map<String, Position> declaredEnds = new HashMap<>();

    private Optional<String> firstLeader = Optional.empty();

    /** The last bootstrap entry, or {@link Position#NONE} if none is known. */
    private Position end = Position.NONE;

    /**
     * Notes a candidate's request.
     *
     * @param isEndReadable whether the check can read where a candidate's log ends
     */
    void noteVoteRequest(String candidate, RequestVote request, boolean isEndReadable) {
        firstElectionTerm = Math.min(firstElectionTerm, request.term());
        if (isEndReadable) {
            declaredEnds.putIfAbsent(candidate, request.end());
        }
    }

    void noteAppendEntries(String leader, AppendEntries request) {
        firstElectionTerm = Math.min(firstElectionTerm, request.term());
        if (firstLeader.isEmpty()) {
            firstLeader = Optional.of(leader);
        }

        Position declaredEnd = declaredEnds.get(firstLeader.get());
        if (declaredEnd != null) {
            extendTo(declaredEnd);
        } else {
            // The first leader's log is unknown, so any entry of an early term gets the benefit of the doubt.
            extendTo(request.previous());
            request.entries().forEach(this::extendTo);
        }
    }

    private void extendTo(Position position) {
        boolean isBeforeAllElections = position.isEntry() && position.term() < firstElectionTerm;
        if (isBeforeAllElections && position.index() > end.index()) {
            end = position;
        }
    }

    boolean includes(Position position) {
        return position.term() <= end.term() && position.index() <= end.index();
    }

    /** Returns the index of the last bootstrap entry, or -1 if none is known. */
    long lastIndex() {
        return end.index();
    }
}
