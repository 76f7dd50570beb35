package bench.check.raft;

import module java.base;

/** What a message says in Raft's terms, without the commands of its entries. */
sealed interface RaftMessage {

    long term();

    /** A yes to a request is a promise about its end, the last position that it names. */
    sealed interface Request extends RaftMessage {
        Position end();

        default boolean isPreVote() {
            return false;
        }
    }

    /** @param isPreVote whether it only asks how nodes would vote, which binds nobody */
    record RequestVote(long term, Position end, boolean isPreVote) implements Request {}

    record AppendEntries(long term, Position previous, List<Position> entries, long leaderCommit) implements Request {

        @Override
        public Position end() {
            return entries.isEmpty() ? previous : entries.getLast();
        }
    }

    record InstallSnapshot(long term, Position end) implements Request {}

    /** A vote, or else the answer to entries or a snapshot. Its term is 0 if it names none. */
    record Reply(long term, boolean isVote, boolean isYes) implements RaftMessage {}
}
