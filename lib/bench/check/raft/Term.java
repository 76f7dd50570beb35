package bench.check.raft;

import module java.base;
import bench.history.Event.Send;

/** What the messages imply about the leader of one term. */
final class Term {

    final long number;

    /** Its first {@code append_entries}. */
    final Send first;

    /** By index, the terms of the entries that it has named. */
    private final NavigableMap<Long, Long> log = new TreeMap<>();

    /** By follower, the highest index whose acknowledgement has reached the leader. */
    private final Map<String, Ack> acks = new TreeMap<>();

    /** The highest index that it had named when the latest acknowledgement reached it. */
    private long lastIndexAtLatestAck = Long.MIN_VALUE;

    private long leaderCommit;

    record Ack(long index, List<Send> evidence) {}

    Term(long number, Send first) {
        this.number = number;
        this.first = first;
    }

    String leader() {
        return first.src();
    }

    void noteEntry(Position position) {
        log.put(position.index(), position.term());
    }

    Optional<Position> entryAt(long index) {
        return Optional.ofNullable(log.get(index)).map(term -> new Position(term, index));
    }

    long leaderCommit() {
        return leaderCommit;
    }

    /** Raises its commit index. Returns the entries that this commits, as far as it has named them. */
    List<Position> commit(long index) {
        List<Position> committed =
                log.subMap(leaderCommit, false, index, true).entrySet().stream()
                        .map(entry -> new Position(entry.getValue(), entry.getKey()))
                        .toList();
        leaderCommit = index;
        return committed;
    }

    /** Of two that reach equally far, the later one is kept, because it comes just before a commit. */
    void acknowledge(String follower, Ack ack) {
        acks.merge(follower, ack, (earlier, later) -> later.index >= earlier.index ? later : earlier);
        if (!log.isEmpty()) {
            lastIndexAtLatestAck = log.lastKey();
        }
    }

    /** Whether any acknowledgement has reached the leader since it first sent this index, or a higher one. */
    boolean hasAckSinceSending(long index) {
        return lastIndexAtLatestAck >= index;
    }

    Map<String, Ack> acks() {
        return Collections.unmodifiableMap(acks);
    }

    /** The highest index that this many nodes are known to have, the leader included. */
    long indexOn(int nodes) {
        return acks.values().stream()
                .map(Ack::index)
                .sorted(Comparator.reverseOrder())
                .skip(nodes - 2)
                .findFirst()
                .orElse(0L);
    }

    /** An entry of the leader's own term on a majority, or as section 5.4.2 allows, any entry on all nodes. */
    long committable(int clusterSize) {
        long onMajority = indexOn(clusterSize / 2 + 1);
        return log.getOrDefault(onMajority, 0L) == number ? onMajority : indexOn(clusterSize);
    }
}
