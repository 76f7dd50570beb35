package bench.workload.backlog;

import module java.base;
import bench.base.text.Times;
import bench.check.Violation;
import bench.check.kafka.OpRecords;
import bench.check.kafka.OpRecords.Message;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Json;
import bench.workload.ClientStep;
import bench.workload.Settings;

/**
 * The acknowledged messages that a node's final polls have not returned. Maelstrom's checker is content if any node
 * has ever returned them.
 */
public final class LogBacklog implements Backlog {

    /** Builds a {@code poll} request from these offsets. {@code next} gets the messages of its reply, by key. */
    public interface PollRequestBuilder {
        ClientStep.Ask build(Map<String, Long> offsets, Function<Map<String, List<Message>>, ClientStep> next);
    }

    private final String node;
    private final PollRequestBuilder pollRequests;

    /** For each key that lacks any, the sends by their offsets. */
    private final SortedMap<String, NavigableMap<Long, Op>> missing = new TreeMap<>();

    /** Whether the latest reply had none of them. Polls may be short, so only such a reply proves anything. */
    private boolean isStalled;

    /** Its last poll that is flagged as final, as in a larger run. */
    private Optional<Op> finalPoll = Optional.empty();

    /** Whether its final polls began with a seek, as on upstream Maelstrom. */
    private final boolean hasSought;

    private LogBacklog(String node, boolean hasSought, PollRequestBuilder pollRequests) {
        this.node = node;
        this.hasSought = hasSought;
        this.pollRequests = pollRequests;
    }

    /** The backlog of each node that has one. The final polls are those that read logs again after the last send. */
    public static List<Backlog> in(History history, Settings settings, PollRequestBuilder pollRequests) {
        Map<String, NavigableMap<Long, Op>> sends = new HashMap<>();
        Map<String, LogBacklog> byNode = new TreeMap<>();
        for (Op op : history.clientOps().filter(end -> end.isOk() || end.isFinal() && !end.isInvoke()).toList()) {
            String node = settings.nodeOf(op.process());
            if (op.f().equals("send")) {
                OpRecords.of(op)
                        .maxOffsets()
                        .forEach((key, offset) -> sends.computeIfAbsent(key, _ -> new TreeMap<>()).put(offset, op));
                byNode.clear();
            } else if (op.seeksToBeginning() && !byNode.containsKey(node) || op.isFinal() && op.f().equals("assign")) {
                LogBacklog backlog = new LogBacklog(node, op.seeksToBeginning(), pollRequests);
                OpRecords.assignedKeys(op.value()).stream()
                        .filter(sends::containsKey)
                        .forEach(key -> backlog.missing.put(key, new TreeMap<>(sends.get(key))));
                byNode.put(node, backlog);
            } else if (byNode.containsKey(node)) {
                byNode.get(node).remove(OpRecords.of(op).messages());
                if (op.isFinal() && op.f().equals("poll")) {
                    byNode.get(node).finalPoll = Optional.of(op);
                }
            }
        }
        return byNode.values().stream()
                .filter(backlog -> backlog.hasSought || backlog.finalPoll.isPresent())
                .filter(backlog -> backlog.size() > 0)
                .map(Backlog.class::cast)
                .toList();
    }

    private void remove(Map<String, List<Message>> polled) {
        polled.forEach((key, messages) ->
                missing.computeIfPresent(
                        key,
                        (_, sends) -> {
                            messages.forEach(message -> sends.remove(message.offset()));
                            return sends.isEmpty() ? null : sends;
                        }));
    }

    @Override
    public String node() {
        return node;
    }

    @Override
    public int size() {
        return missing.values().stream().mapToInt(Map::size).sum();
    }

    @Override
    public ClientStep.Ask request() {
        Map<String, Long> offsets = new TreeMap<>();
        missing.forEach((key, sends) -> offsets.put(key, sends.firstKey()));
        return pollRequests.build(
                offsets,
                polled -> {
                    int before = size();
                    remove(polled);
                    isStalled = size() == before;
                    return new ClientStep.Done(null);
                });
    }

    @Override
    public Optional<Violation> violation(long waitedNanos) {
        if (!isStalled) {
            return Optional.empty();
        }
        String key = missing.firstKey();
        long offset = missing.get(key).firstKey();
        Op send = missing.get(key).get(offset);
        Object value = OpRecords.of(send).messages().get(key).getFirst().value();
        List<Op> proof = Stream.concat(Stream.of(send), finalPoll.stream()).toList();
        List<String> remark =
                hasSought ? List.of("Upstream Maelstrom asks only that some node returns it.") : List.of();
        return Optional.of(
                new Violation(
                        "unseen",
                        List.of(key, value),
                        proof,
                        clients ->
                                Stream.concat(
                                                Stream.of(
                                                        "Key %s, unseen on %s: its final polls miss message %s, and so do its polls for %s more."
                                                                .formatted(
                                                                        Json.write(key),
                                                                        node,
                                                                        Json.write(value),
                                                                        Times.seconds(waitedNanos)),
                                                        "%s was told that it has offset %d."
                                                                .formatted(clients.at(send), offset)),
                                                remark.stream())
                                        .toList(),
                        new Violation.Others(size() - 1, "message", List.of())));
    }
}
