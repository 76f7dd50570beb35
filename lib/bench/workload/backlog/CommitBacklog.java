package bench.workload.backlog;

import module java.base;
import bench.base.text.Times;
import bench.check.Violation;
import bench.check.kafka.CommittedOffsetsChecker;
import bench.check.kafka.CommittedOffsetsChecker.MissingCommit;
import bench.workload.ClientStep;

/**
 * The keys for which a Kafka node has acknowledged a commit, and has yet to list that commit after the test.
 *
 * <p>Each {@link #request} begins a round of {@code list_committed_offsets} requests, which covers all remaining keys
 * in batches. The {@link CommittedOffsetsChecker} reads the replies in the journal, and says which commits they lack.
 */
public final class CommitBacklog implements Backlog {

    /** Builds a {@code list_committed_offsets} request for these keys. {@code next} is called after its reply. */
    public interface ListRequestBuilder {
        ClientStep.Ask build(Collection<String> keys, Supplier<ClientStep> next);
    }

    private final CommittedOffsetsChecker checker;
    private final String node;
    private final SortedSet<String> remainingKeys;
    private final int maxKeysPerRequest;
    private final ListRequestBuilder listRequests;

    /**
     * Whether all requests of the latest round have been answered. Only then is a missing commit proven lost: in an
     * earlier round, the node may only have lagged.
     */
    private boolean isLatestRoundComplete;

    public CommitBacklog(
            CommittedOffsetsChecker checker,
            String node,
            Set<String> keys,
            int maxKeysPerRequest,
            ListRequestBuilder listRequests) {
        this.checker = checker;
        this.node = node;
        this.remainingKeys = new TreeSet<>(keys);
        this.maxKeysPerRequest = maxKeysPerRequest;
        this.listRequests = listRequests;
    }

    @Override
    public String node() {
        return node;
    }

    @Override
    public int size() {
        return remainingKeys.size();
    }

    @Override
    public ClientStep.Ask request() {
        isLatestRoundComplete = false;
        return requestNextBatch(List.copyOf(remainingKeys));
    }

    /** Returns the request for the first few of these keys. Its reply leads to the requests for the others. */
    private ClientStep.Ask requestNextBatch(List<String> keys) {
        int batchSize = Math.min(maxKeysPerRequest, keys.size());
        List<String> batch = keys.subList(0, batchSize);
        List<String> laterKeys = keys.subList(batchSize, keys.size());
        return listRequests.build(batch, () -> onReply(batch, laterKeys));
    }

    private ClientStep onReply(List<String> batch, List<String> laterKeys) {
        Map<String, MissingCommit> stillMissing = checker.missingCommitsOn(node);
        for (String key : batch) {
            if (!stillMissing.containsKey(key)) {
                remainingKeys.remove(key);
            }
        }
        isLatestRoundComplete = laterKeys.isEmpty();
        return isLatestRoundComplete ? new ClientStep.Done(null) : requestNextBatch(laterKeys);
    }

    @Override
    public Optional<Violation> violation(long waitedNanos) {
        if (remainingKeys.isEmpty() || !isLatestRoundComplete) {
            return Optional.empty();
        }
        MissingCommit commit = checker.missingCommitsOn(node).get(remainingKeys.first());
        String waited = Times.seconds(waitedNanos);
        List<String> proof =
                List.of(
                        commit.sentence(),
                        "The audit kept asking for %s, and the node did not catch up.".formatted(waited));
        Violation.Others otherKeys = Violation.Others.after(List.copyOf(remainingKeys), "key");
        String anomaly = CommittedOffsetsChecker.LOST_COMMIT;
        return Optional.of(new Violation(anomaly, commit.messages(), commit.operations(), _ -> proof, otherKeys));
    }
}
