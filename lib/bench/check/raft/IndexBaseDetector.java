package bench.check.raft;

import module java.base;

/**
 * Guesses whether a Raft implementation counts {@code leader_commit} or {@code last_log_index} differently from
 * {@code prev_log_index}.
 *
 * <p>For example, a node may send the length of its committed log where the check expects the last committed index.
 * Such a node can be safe, but seems to break a rule by exactly one entry. No verdict depends on this guess. It only
 * adds a line of advice to the violation.
 */
final class IndexBaseDetector {

    /** The differences between a candidate's {@code last_log_index} and the index that its earlier messages implied. */
    private final Set<Long> lastIndexOffsets = new HashSet<>();

    /** Whether any {@code leader_commit} was below the index of the first entry. */
    private boolean sawCommitBeforeFirstEntry;

    /** Whether any {@code leader_commit} was exactly the index of the last entry that could be committed. */
    private boolean sawCommitAtLastCommittable;

    /**
     * Notes the commit index of an {@code append_entries}.
     *
     * @param baseIndex   the index before the first entry
     * @param committable the highest index that may be committed now
     */
    void noteLeaderCommit(long leaderCommit, long baseIndex, long committable) {
        boolean hasCommittableEntry = committable > Math.max(baseIndex, 0);
        sawCommitBeforeFirstEntry |= leaderCommit <= baseIndex;
        sawCommitAtLastCommittable |= hasCommittableEntry && leaderCommit == committable;
    }

    /**
     * Whether {@code leader_commit} may be a length, which is one more than an index. Two observations rule that out:
     *
     * <ul>
     * <li>A length never equals the index of the last entry that may be committed.
     * <li>A length is never below the index of the first entry. But the variable may merely be initialized to 0, so
     * this counts only if the commit index in question also points to an entry.
     * </ul>
     *
     * @param pointsToEntry whether the leader has an entry at the commit index in question
     */
    boolean mayLeaderCommitBeLength(boolean pointsToEntry) {
        boolean countsByIndex = sawCommitAtLastCommittable || (sawCommitBeforeFirstEntry && pointsToEntry);
        return !countsByIndex;
    }

    /**
     * Notes where a candidate's log ends.
     *
     * @param claimed the end according to its {@code request_vote}
     * @param implied the end according to the entries that it has sent or acknowledged
     */
    void noteLastIndex(Position claimed, Position implied) {
        if (claimed.term() == implied.term()) {
            lastIndexOffsets.add(claimed.index() - implied.index());
        }
    }

    /** Whether some {@code last_log_index} was one lower than implied, and none was as implied. */
    boolean isLastIndexOneLower() {
        return lastIndexOffsets.contains(-1L) && !lastIndexOffsets.contains(0L);
    }
}
