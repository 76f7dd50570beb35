package bench.check.raft;

import module java.base;
import bench.check.raft.RaftMessage.AppendEntries;
import bench.check.raft.RaftMessage.InstallSnapshot;
import bench.check.raft.RaftMessage.Request;
import bench.check.raft.RaftMessage.RequestVote;
import bench.history.Event.Send;

/**
 * The prefix of its Raft log that a follower must keep, because it has acknowledged those entries to a leader. The real
 * log may be longer. Only a later leader can make the prefix shorter.
 *
 * @param position        the last entry of the prefix
 * @param leaderTerm      the term of the latest leader to which the follower has acknowledged anything, or 0 for none
 * @param acknowledgement that leader's request, and the follower's reply
 * @param lateRequest     a request of that leader with fewer entries, which the follower accepted afterwards. A common
 *                        bug is to truncate the log to the end of such a request
 */
record AcknowledgedPrefix(Position position, long leaderTerm, List<Send> acknowledgement, Optional<Send> lateRequest) {

    private static final long NO_LEADER = 0;

    static final AcknowledgedPrefix NONE =
            new AcknowledgedPrefix(Position.NONE, NO_LEADER, List.of(), Optional.empty());

    /** Returns the messages that a trace shows when the follower has failed to keep this prefix. */
    List<Send> evidence() {
        return Stream.concat(acknowledgement.stream(), lateRequest.stream()).toList();
    }

    /**
     * Returns the prefix after the follower has accepted a leader's entries or snapshot.
     *
     * @param messages the request, its reply, and any further message that binds the follower
     */
    AcknowledgedPrefix afterAccepting(Request request, List<Send> messages) {
        if (request.term() < leaderTerm) {
            return this; // an earlier leader cannot change what the follower owes a later one
        }

        boolean isFromNewLeader = request.term() > leaderTerm;
        if (isFromNewLeader || request.end().compareTo(position) > 0) {
            return new AcknowledgedPrefix(request.end(), request.term(), messages, Optional.empty());
        }

        // For example, the request for entries 1 to 3 has overtaken the one for entries 1 and 2, which arrives now.
        boolean isLate = request.end().index() < position.index();
        if (isLate) {
            return new AcknowledgedPrefix(position, leaderTerm, acknowledgement, Optional.of(messages.getFirst()));
        }
        return this;
    }

    /**
     * Returns what is left of the prefix if a later leader's request makes the follower truncate its log. Some
     * followers do that even when they refuse the request. For example:
     *
     * <ol>
     * <li>n1 acknowledges entries 1 to 3 of term 1.
     * <li>The leader of term 2 sends it a request that continues after entry 2 of term 1. n1 must keep entries 1 and 2.
     * <li>Had the request continued after entry 2 of term 2, which conflicts, n1 would have to keep only entry 1.
     * </ol>
     */
    AcknowledgedPrefix afterTruncation(Request request, Logs logs) {
        if (request.term() <= leaderTerm) {
            return this;
        }
        Position lastKept =
                switch (request) {
                    case AppendEntries append -> lastKeptBefore(append, logs);
                    case InstallSnapshot snapshot -> position.min(snapshot.end());
                    case RequestVote _ -> position;
                };
        return new AcknowledgedPrefix(lastKept, leaderTerm, acknowledgement, lateRequest);
    }

    /** Returns the last entry of the prefix that this request gives the follower no reason to delete. */
    private Position lastKeptBefore(AppendEntries request, Logs logs) {
        Position previous = request.previous();
        if (previous.index() > position.index()) {
            return position;
        }
        boolean hasPrevious = logs.positionAt(position, previous.index()).equals(previous);
        return hasPrevious ? previous : logs.positionAt(position, previous.index() - 1);
    }

    /** Returns the first entry of the prefix in whose place this request has another one. */
    Optional<Position> firstReplacedBy(AppendEntries request, Logs logs) {
        for (Position entry : request.entries()) {
            Position own = logs.positionAt(position, entry.index());
            if (own.isEntry() && own.term() != entry.term()) {
                return Optional.of(own);
            }
        }
        return Optional.empty();
    }

    /** Returns a prefix with the same entries, which a leader of any term may now replace. */
    AcknowledgedPrefix withoutLeader() {
        return new AcknowledgedPrefix(position, NO_LEADER, acknowledgement, lateRequest);
    }
}
