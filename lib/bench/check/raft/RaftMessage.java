package bench.check.raft;

import module java.base;

/**
 * One of Raft's RPCs or replies, as in figure 2 of the paper, reduced to what the rules need. In particular, log
 * entries have no commands here.
 */
sealed interface RaftMessage {

    /** Returns the sender's current term. */
    long term();

    /** A message that its receiver accepts or refuses. */
    sealed interface Request extends RaftMessage {

        /**
         * Returns the last log position that this request names. For a leader's request, a node that accepts it
         * promises to keep its log up to that position.
         */
        Position end();

        default boolean isPreVote() {
            return false;
        }
    }

    /**
     * A candidate's request for a vote.
     *
     * @param end       the last entry of the candidate's log
     * @param isPreVote whether the candidate only asks how nodes would vote, which commits nobody to anything
     */
    record RequestVote(long term, Position end, boolean isPreVote) implements Request {}

    /**
     * A leader's request to append entries, or a heartbeat if there are none.
     *
     * @param previous     the entry that the new entries follow
     * @param leaderCommit the leader's commit index
     */
    record AppendEntries(long term, Position previous, List<Position> entries, long leaderCommit) implements Request {

        @Override
        public Position end() {
            return entries.isEmpty() ? previous : entries.getLast();
        }

        /** Returns this request without its entries after an index. */
        AppendEntries upTo(long index) {
            if (index >= end().index()) {
                return this;
            }
            List<Position> kept = entries.stream().filter(entry -> entry.index() <= index).toList();
            return new AppendEntries(term, previous, kept, leaderCommit);
        }
    }

    /** A leader's snapshot, which replaces all entries up to and including {@code end}. */
    record InstallSnapshot(long term, Position end) implements Request {}

    /**
     * The reply to any request.
     *
     * @param term       0 if the reply names no term
     * @param isVote     whether this answers a {@link RequestVote}, rather than entries or a snapshot
     * @param isAccepted the value of {@code vote_granted} or {@code success}
     * @param indexes    the log indexes in a reply to a leader. Raft's paper has none there, but libraries add them
     */
    record Reply(long term, boolean isVote, boolean isAccepted, List<Long> indexes) implements RaftMessage {

        static Reply toVoteRequest(long term, boolean isGranted) {
            return new Reply(term, /* isVote= */ true, isGranted, List.of());
        }

        static Reply toLeader(long term, boolean isSuccess, List<Long> indexes) {
            return new Reply(term, /* isVote= */ false, isSuccess, indexes);
        }
    }
}
