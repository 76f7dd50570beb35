package bench.check.kafka;

import module java.base;

/**
 * The offsets that clients have asked to commit during a run. Given an offset that a node lists as committed, this
 * class finds the commits which show that the offset is out of date.
 */
final class Commits {

    /** The part of a {@code commit_offsets} request that concerns one key. */
    record Commit(OffsetRequest request, String key, long offset) {

        boolean isOn(String node) {
            return request.node().equals(node);
        }
    }

    /** The commits of each key, in the order in which they were sent. */
    private final Map<String, List<Commit>> byKey = new HashMap<>();

    private int acknowledgedRequests;

    void add(OffsetRequest request) {
        request.body.path("offsets").forEachEntry((key, offset) -> add(new Commit(request, key, offset.asLong(0))));
    }

    private void add(Commit commit) {
        byKey.computeIfAbsent(commit.key, _ -> new ArrayList<>()).add(commit);
    }

    /** Notes that a node has replied with {@code commit_offsets_ok}. */
    void acknowledge(OffsetRequest request, long nanos) {
        request.acknowledge(nanos);
        acknowledgedRequests++;
    }

    int acknowledgedRequests() {
        return acknowledgedRequests;
    }

    /** Whether no client has asked to commit this listed offset. A node may list 0 or less for "no commit". */
    boolean isUncommitted(String key, long listed) {
        return listed > 0 && commitsOf(key, listed).findAny().isEmpty();
    }

    private List<Commit> commitsOf(String key) {
        return byKey.getOrDefault(key, List.of());
    }

    /** Returns the commits of exactly this offset, to any node, whether acknowledged or not. */
    Stream<Commit> commitsOf(String key, long offset) {
        return commitsOf(key).stream().filter(commit -> commit.offset == offset);
    }

    /**
     * Returns the commits to a node that supersede the listed offset, whether the node keeps the highest offset or the
     * last one. Such a commit is higher, and was sent after all commits of the listed offset had been acknowledged.
     */
    Stream<Commit> supersedingCommits(String node, String key, long listed) {
        // This is MIN_VALUE if nobody committed the listed offset, so that every higher commit supersedes it. It is
        // MAX_VALUE if a commit of that offset is still unacknowledged, so that none does.
        long lastAcknowledgedNanos =
                commitsOf(key, listed)
                        .mapToLong(commit -> commit.request.acknowledgedNanos())
                        .max()
                        .orElse(Long.MIN_VALUE);
        return commitsOf(key).stream()
                .filter(commit -> commit.isOn(node))
                .filter(commit -> commit.offset > listed)
                .filter(commit -> commit.request.sentNanos > lastAcknowledgedNanos);
    }

    /**
     * Returns the first acknowledged commit that a node must have lost if it keeps listing this offset. There is none
     * if the offset was committed to another node: however old that commit is, this node may have learned of it last.
     */
    Optional<Commit> firstLostCommit(String node, String key, long listed) {
        boolean mayComeFromOtherNode = commitsOf(key, listed).anyMatch(commit -> !commit.isOn(node));
        if (mayComeFromOtherNode) {
            return Optional.empty();
        }
        return supersedingCommits(node, key, listed).filter(commit -> commit.request.isAcknowledged()).findFirst();
    }

    /** Returns, for each node that has acknowledged any commit, the keys of those commits. */
    SortedMap<String, Set<String>> acknowledgedKeysByNode() {
        SortedMap<String, Set<String>> keysByNode = new TreeMap<>();
        for (List<Commit> commits : byKey.values()) {
            for (Commit commit : commits) {
                if (commit.request.isAcknowledged()) {
                    keysByNode.computeIfAbsent(commit.request.node(), _ -> new HashSet<>()).add(commit.key);
                }
            }
        }
        return keysByNode;
    }
}
