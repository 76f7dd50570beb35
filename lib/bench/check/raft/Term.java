package bench.check.raft;

import module java.base;
import bench.check.raft.RaftMessage.Request;
import bench.history.Event.Send;

/**
 * The checker's model of the leader of one Raft term: the entries that it has sent, the acknowledgements that have
 * reached it, and so how far it may commit.
 */
final class Term {

    final long number;

    /** The first {@code append_entries} of this term. Its sender is the leader. */
    final Send firstAppendEntries;

    private final int clusterSize;

    /** By index, the terms of the entries that the leader has named in its requests. */
    private final NavigableMap<Long, Long> termByIndex = new TreeMap<>();

    /** By follower, the highest acknowledgement that has reached the leader. This is Raft's {@code matchIndex}. */
    private final Map<String, Ack> acks = new TreeMap<>();

    /**
     * The highest index that the leader had named when the latest acknowledgement reached it. {@link Long#MIN_VALUE}
     * until the first acknowledgement.
     */
    private long lastIndexAtLatestAck = Long.MIN_VALUE;

    /** The highest commit index that the leader has announced. */
    private long leaderCommit;

    /** By follower, the highest index that its replies have confirmed; see {@link Delivery#confirmedBy}. */
    private final Map<String, Long> confirmedIndexes = new HashMap<>();

    /**
     * A follower's acknowledgement of a request, with the messages that show it.
     *
     * @param confirmedIndex the request's last index, or an earlier one that the reply names
     */
    record Ack(Request request, long confirmedIndex, List<Send> evidence) {

        /** Returns the index up to which the leader may count this acknowledgement. */
        long index() {
            return request.end().index();
        }
    }

    Term(long number, Send firstAppendEntries, int clusterSize) {
        this.number = number;
        this.firstAppendEntries = firstAppendEntries;
        this.clusterSize = clusterSize;
    }

    String leader() {
        return firstAppendEntries.src();
    }

    void noteEntry(Position position) {
        termByIndex.put(position.index(), position.term());
    }

    /** Returns the leader's entry at this index, or empty if it has not named one. */
    Optional<Position> entryAt(long index) {
        return Optional.ofNullable(termByIndex.get(index)).map(term -> new Position(term, index));
    }

    long leaderCommit() {
        return leaderCommit;
    }

    void noteLeaderCommit(long index) {
        leaderCommit = index;
    }

    /** Returns the entries after the commit index and up to this index, as far as the leader has named them. */
    List<Position> uncommittedUpTo(long index) {
        Map<Long, Long> range =
                termByIndex.subMap(leaderCommit, /* fromInclusive= */ false, index, /* toInclusive= */ true);
        List<Position> entries = new ArrayList<>();
        range.forEach((entryIndex, term) -> entries.add(new Position(term, entryIndex)));
        return entries;
    }

    /**
     * Notes that an acknowledgement has reached the leader. It also replaces an earlier one of the same index, so that
     * a trace shows the messages just before a commit.
     */
    void noteAck(String follower, Ack ack) {
        Ack earlier = acks.get(follower);
        if (earlier == null || ack.index() >= earlier.index()) {
            acks.put(follower, ack);
        }
        confirmedIndexes.merge(follower, ack.confirmedIndex, Math::max);
        if (!termByIndex.isEmpty()) {
            lastIndexAtLatestAck = termByIndex.lastKey();
        }
    }

    /** Whether any acknowledgement has reached the leader since it first sent this index, or a higher one. */
    boolean hasAckSinceSending(long index) {
        return lastIndexAtLatestAck >= index;
    }

    Map<String, Ack> acks() {
        return Collections.unmodifiableMap(acks);
    }

    /** Returns the highest index that the leader knows to be on a majority, or 0 if there is none. */
    long highestIndexOnMajority() {
        return highestIndexOnMajority(matchIndexes());
    }

    /** Returns the highest index that the leader may commit. */
    long highestCommittableIndex() {
        return highestCommittableIndex(matchIndexes());
    }

    /**
     * Returns the acknowledgements, by follower, without whose unconfirmed part the leader could not commit this index.
     * For example, n1 accepts entries 1 to 3 with {@code match_index} 1, and the leader commits entry 3 on that alone.
     */
    Map<String, Ack> unconfirmedAcksNeededFor(long index) {
        Map<String, Ack> needed = new TreeMap<>();
        for (String follower : acks.keySet()) {
            Ack ack = acks.get(follower);
            boolean isUnconfirmed = confirmedIndexes.get(follower) < index && index <= ack.index();
            if (isUnconfirmed && highestCommittableIndex(matchIndexesWithConfirmed(follower)) < index) {
                needed.put(follower, ack);
            }
        }
        // If all acknowledgements together do not allow the commit, it depends on none of them.
        return needed.isEmpty() || index <= highestCommittableIndex() ? needed : Map.of();
    }

    private Map<String, Long> matchIndexes() {
        Map<String, Long> indexes = new HashMap<>();
        acks.forEach((follower, ack) -> indexes.put(follower, ack.index()));
        return indexes;
    }

    /** Returns the match indexes, in which this follower has only the index that it has confirmed. */
    private Map<String, Long> matchIndexesWithConfirmed(String follower) {
        Map<String, Long> indexes = matchIndexes();
        indexes.put(follower, confirmedIndexes.get(follower));
        return indexes;
    }

    private long highestIndexOnMajority(Map<String, Long> matchIndexes) {
        return highestIndexOn(clusterSize / 2 + 1, matchIndexes);
    }

    /** Returns the highest index that this many nodes, the leader included, are known to have, or else 0. */
    private static long highestIndexOn(int nodes, Map<String, Long> matchIndexes) {
        // If 3 nodes are needed and the followers have acknowledged 9, 7, 4 and 2, the leader and two of them have 7.
        int followers = nodes - 1;
        List<Long> highestFirst = new ArrayList<>(matchIndexes.values());
        highestFirst.sort(Comparator.reverseOrder());
        return followers <= highestFirst.size() ? highestFirst.get(followers - 1) : 0;
    }

    /**
     * Returns the highest index that these acknowledgements let the leader commit: an entry of its own term that is on
     * a majority, or, as section 5.4.2 allows, any entry that is on all nodes.
     */
    private long highestCommittableIndex(Map<String, Long> matchIndexes) {
        long onMajority = highestIndexOnMajority(matchIndexes);
        boolean isOfThisTerm = termByIndex.getOrDefault(onMajority, 0L) == number;
        return isOfThisTerm ? onMajority : highestIndexOn(clusterSize, matchIndexes);
    }
}
