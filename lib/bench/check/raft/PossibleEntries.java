package bench.check.raft;

import module java.base;
import bench.check.raft.RaftMessage.AppendEntries;
import bench.check.raft.RaftMessage.InstallSnapshot;
import bench.check.raft.RaftMessage.Request;

/**
 * An upper bound on what one Raft node's log and snapshot can contain, from the messages that it has sent and received.
 * A rule that depends on the node's log uses this to give the node the benefit of the doubt.
 */
final class PossibleEntries {

    /** The entries that the node has received, or has named as a leader. */
    private final Set<Position> seenEntries = new HashSet<>();

    /** The highest index that a snapshot which the node received includes. */
    private long snapshotIndex;

    /** The highest commit index that the node has received. It may have compacted its log below that index. */
    private long highestReceivedCommit;

    /** Notes the entries that the node names as a leader. */
    void noteSent(AppendEntries request) {
        seenEntries.add(request.previous());
        seenEntries.addAll(request.entries());
    }

    /** Notes the entries or the snapshot in a request that has reached the node, whether it accepts them or not. */
    void noteReceived(Request request) {
        if (request instanceof AppendEntries append) {
            seenEntries.addAll(append.entries());
            highestReceivedCommit = Math.max(highestReceivedCommit, append.leaderCommit());
        } else if (request instanceof InstallSnapshot snapshot) {
            snapshotIndex = Math.max(snapshotIndex, snapshot.end().index());
        }
    }

    /** Whether the node's log or snapshot can possibly contain this position. */
    boolean mayHave(Position position) {
        return !position.isEntry() || position.index() <= snapshotIndex || seenEntries.contains(position);
    }

    /** Whether the node may have replaced the entry at this index with a snapshot. */
    boolean mayHaveCompacted(long index) {
        return index <= snapshotIndex || index < highestReceivedCommit;
    }
}
