package bench.check.raft;

import module java.base;
import bench.check.raft.RaftMessage.AppendEntries;
import bench.check.raft.RaftMessage.InstallSnapshot;
import bench.check.raft.RaftMessage.Request;
import bench.check.raft.RaftMessage.RequestVote;
import bench.history.Event.Send;

/**
 * The part of its log that a follower must keep, because it has acknowledged it. The real log may be longer.
 *
 * @param position        the last entry of that part
 * @param leaderTerm      the term of the latest leader to which the follower has acknowledged anything
 * @param acknowledgement that leader's request, and the follower's reply
 * @param lateRequest     a shorter request of that leader which came afterwards: the usual reason to forget entries
 */
record AcknowledgedPrefix(Position position, long leaderTerm, List<Send> acknowledgement, Optional<Send> lateRequest) {

    static final AcknowledgedPrefix NONE = new AcknowledgedPrefix(Position.NONE, 0, List.of(), Optional.empty());

    List<Send> evidence() {
        return Stream.concat(acknowledgement.stream(), lateRequest.stream()).toList();
    }

    AcknowledgedPrefix afterAccepting(Request request, Send requested, Send reply) {
        boolean isOfNewLeader = request.term() > leaderTerm;
        boolean isOfSameLeader = request.term() == leaderTerm;
        if (isOfNewLeader || (isOfSameLeader && request.end().compareTo(position) > 0)) {
            return new AcknowledgedPrefix(request.end(), request.term(), List.of(requested, reply), Optional.empty());
        } else if (isOfSameLeader && request.end().index() < position.index()) {
            return new AcknowledgedPrefix(position, leaderTerm, acknowledgement, Optional.of(requested));
        }
        return this;
    }

    /**
     * What is left if a later leader's request truncates the log. Some followers do that even as they refuse.
     *
     * <ol>
     * <li>n1 acknowledges entries 1 to 3 of term 1.
     * <li>The leader of term 2 sends it a request that continues after entry 2 of term 1. n1 must keep entries 1 and 2.
     * <li>Had it continued after entry 2 of term 2, which conflicts, n1 would have to keep only entry 1.
     * </ol>
     */
    AcknowledgedPrefix afterTruncation(Request request, Logs logs) {
        if (request.term() <= leaderTerm) {
            return this;
        }
        Position kept =
                switch (request) {
                    case AppendEntries(_, Position previous, _, _) when previous.index() <= position.index() ->
                            logs.at(position, previous.index()).equals(previous)
                                    ? previous
                                    : logs.at(position, previous.index() - 1);
                    case InstallSnapshot(_, Position end) -> position.min(end);
                    case AppendEntries _, RequestVote _ -> position;
                };
        return new AcknowledgedPrefix(kept, leaderTerm, acknowledgement, lateRequest);
    }

    /** The same entries, which any leader may now replace. */
    AcknowledgedPrefix withoutLeader() {
        return new AcknowledgedPrefix(position, 0, acknowledgement, lateRequest);
    }
}
