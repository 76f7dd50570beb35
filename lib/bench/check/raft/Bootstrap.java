package bench.check.raft;

import bench.check.raft.RaftMessage.AppendEntries;
import bench.check.raft.RaftMessage.Request;

/**
 * Recognizes the entries with which every node's Raft log may begin. Libraries write such <i>bootstrap entries</i>
 * before a node starts, and store the cluster's members in them. For example, each node of hashicorp/raft has entry 1
 * of term 1, and the first election is for term 2.
 *
 * <p>An entry is a bootstrap entry if its term is before all terms in which a node has asked for a vote or led, because
 * no leader can have created it. It counts as committed, and as present on all nodes.
 */
final class Bootstrap {

    /** The lowest term in which a node has asked for a vote or led. */
    private long firstElectionTerm = Long.MAX_VALUE;

    private long lastIndex = Position.NONE.index();

    /** Notes a request that a candidate or a leader sends. A pre-vote does not begin a term, so it is ignored. */
    void noteRequest(Request request) {
        if (request.isPreVote()) {
            return;
        }
        firstElectionTerm = Math.min(firstElectionTerm, request.term());

        noteEntry(request.end());
        if (request instanceof AppendEntries append) {
            noteEntry(append.previous());
            append.entries().forEach(this::noteEntry);
        }
    }

    private void noteEntry(Position position) {
        if (includes(position)) {
            lastIndex = Math.max(lastIndex, position.index());
        }
    }

    /** Whether a position is a bootstrap entry. Ask only after noting the request that names it. */
    boolean includes(Position position) {
        return position.isEntry() && position.term() < firstElectionTerm;
    }

    /** Returns the index of the last bootstrap entry that a request has named, or -1 if there is none. */
    long lastIndex() {
        return lastIndex;
    }
}
