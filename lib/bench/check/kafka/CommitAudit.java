package bench.check.kafka;

import module java.base;
import bench.check.kafka.Commits.Commit;
import bench.check.kafka.CommittedOffsetsChecker.MissingCommit;

/**
 * Tracks the acknowledged commits that each node fails to list during the <i>audit</i>. The audit follows a Kafka test,
 * and repeatedly asks each node for its committed offsets. For example, n1 has acknowledged a commit of offset 7, but
 * lists 4. The commit is missing until n1 lists 7.
 */
final class CommitAudit {

    private final Commits commits;

    /** By node and key, the commit that the latest listing misses. */
    private final Map<String, Map<String, MissingCommit>> missingByNode = new HashMap<>();

    CommitAudit(Commits commits) {
        this.commits = commits;
    }

    /** Returns, by key, the commits that a node's latest listings miss. */
    Map<String, MissingCommit> missingCommitsOn(String node) {
        return missingByNode.getOrDefault(node, Map.of());
    }

    /** Replaces what is known about the listed keys on the listing's node. */
    void update(OffsetListing listing) {
        Map<String, MissingCommit> missing = missingByNode.computeIfAbsent(listing.node(), _ -> new HashMap<>());
        for (String key : listing.keys()) {
            MissingCommit earlier = missing.get(key);
            Optional<MissingCommit> current = missingCommit(listing, key);
            if (current.isEmpty()) {
                missing.remove(key);
            } else if (earlier == null || earlier.listed() != current.get().listed()) {
                // A repeated offset keeps its first listing, so that a trace ends before the audit's retries.
                missing.put(key, current.get());
            }
        }
    }

    /** Returns the commit that a listing misses for this key. An uncommitted offset is reported elsewhere. */
    private Optional<MissingCommit> missingCommit(OffsetListing listing, String key) {
        long offset = listing.offsetOf(key);
        if (commits.isUncommitted(key, offset)) {
            return Optional.empty();
        }
        Optional<Commit> lost = commits.firstLostCommit(listing.node(), key, offset);
        if (lost.isEmpty()) {
            return Optional.empty();
        }
        OffsetRequest commitRequest = lost.get().request();
        String sentence = listing.describeMissed(lost.get());
        List<Object> messages = List.of(commitRequest.message, listing.reply());
        return Optional.of(new MissingCommit(offset, sentence, messages, commitRequest.completion()));
    }
}
