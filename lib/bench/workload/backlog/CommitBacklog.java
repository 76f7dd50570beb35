package bench.workload.backlog;

import module java.base;
import bench.base.text.Times;
import bench.check.Violation;
import bench.check.kafka.CommittedOffsetsChecker;
import bench.check.kafka.CommittedOffsetsChecker.MissingCommit;
import bench.workload.ClientStep;

/** The keys whose committed offsets a node has yet to list after the test. */
public final class CommitBacklog implements Backlog {

    /** Builds a {@code list_committed_offsets} request for these keys. {@code next} is called after its reply. */
    public interface ListRequestBuilder {
        ClientStep.Ask build(Collection<String> keys, Supplier<ClientStep> next);
    }

    private final CommittedOffsetsChecker checker;
    private final String node;
    private final SortedSet<String> keys;
    private final int keysAtOnce;
    private final ListRequestBuilder listRequests;

    /** Whether the latest round of requests has got its listings. An earlier one may only have lagged. */
    private boolean isAnswered;

    /** @param checker reads the node's listings in the journal */
    public CommitBacklog(
            CommittedOffsetsChecker checker,
            String node,
            Set<String> keys,
            int keysAtOnce,
            ListRequestBuilder listRequests) {
        this.checker = checker;
        this.node = node;
        this.keys = new TreeSet<>(keys);
        this.keysAtOnce = keysAtOnce;
        this.listRequests = listRequests;
    }

    @Override
    public String node() {
        return node;
    }

    @Override
    public int size() {
        return keys.size();
    }

    @Override
    public ClientStep.Ask request() {
        isAnswered = false;
        return list(List.copyOf(keys));
    }

    /** Asks for the first of these keys, and goes on with the others. */
    private ClientStep.Ask list(List<String> rest) {
        List<String> asked = rest.subList(0, Math.min(keysAtOnce, rest.size()));
        return listRequests.build(
                asked,
                () -> {
                    asked.stream().filter(key -> !checker.missingOn(node).containsKey(key)).forEach(keys::remove);
                    isAnswered = asked.size() == rest.size();
                    return isAnswered ? new ClientStep.Done(null) : list(rest.subList(asked.size(), rest.size()));
                });
    }

    @Override
    public Optional<Violation> violation(long waitedNanos) {
        if (keys.isEmpty() || !isAnswered) {
            return Optional.empty();
        }
        MissingCommit first = checker.missingOn(node).get(keys.first());
        List<String> proof =
                List.of(
                        first.sentence(),
                        "The audit kept asking for %s, and the node did not catch up."
                                .formatted(Times.seconds(waitedNanos)));
        return Optional.of(
                new Violation(
                        CommittedOffsetsChecker.LOST_COMMIT,
                        first.messages(),
                        first.operations(),
                        _ -> proof,
                        Violation.Others.after(List.copyOf(keys), "key")));
    }
}
