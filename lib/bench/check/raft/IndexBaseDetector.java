package bench.check.raft;

import module java.base;

/**
 * What the messages so far say about whether {@code leader_commit} and {@code last_log_index} count like
 * {@code prev_log_index}. If one is off by one, a safe Raft seems to break a rule. No verdict depends on this class,
 * only the advice beside it.
 */
final class IndexBaseDetector {

    /** How far each candidate's last index was from the one that its earlier messages had implied. */
    private final Set<Long> lastIndexOffsets = new HashSet<>();

    private boolean hasCommittedNothing;
    private boolean hasCommittedByIndex;

    /**
     * @param base        the index before the first entry
     * @param committable the highest index that may be committed
     */
    void noteLeaderCommit(long leaderCommit, long base, long committable) {
        hasCommittedNothing |= leaderCommit <= base;
        hasCommittedByIndex |= leaderCommit == committable && committable > Math.max(base, 0);
    }

    /**
     * A length is one more than an index. So it is never the index of the last entry that may be committed, and unless
     * it merely starts at 0, it is never the index before the first entry.
     *
     * @param namesEntry whether the leader has an entry at its commit index
     */
    boolean mayCommitByLength(boolean namesEntry) {
        return !hasCommittedByIndex && !(hasCommittedNothing && namesEntry);
    }

    /** @param implied the end of the candidate's log, by the entries that it has sent or acknowledged */
    void noteLastIndex(Position named, Position implied) {
        if (named.term() == implied.term()) {
            lastIndexOffsets.add(named.index() - implied.index());
        }
    }

    boolean isLastIndexOneLower() {
        return lastIndexOffsets.contains(-1L) && !lastIndexOffsets.contains(0L);
    }
}
