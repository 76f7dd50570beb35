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
 * The acknowledged messages that a Kafka node's final polls have not returned. The bench checks each node in this way,
 * whereas Maelstrom's checker is content if any node has ever returned a message.
 *
 * <p>The final polls are those that read the logs again from their beginnings, after the last send. They begin with an
 * {@code assign}, in one of two forms. In Maelstrom's own form, that operation seeks to the beginning. In a run with
 * {@code --writes}, the operation and the polls are flagged as final instead.
 */
public final class LogBacklog implements Backlog {

    /** Builds a {@code poll} request from these offsets. {@code next} gets the messages of its reply, by key. */
    public interface PollRequestBuilder {
        ClientStep.Ask build(Map<String, Long> offsets, Function<Map<String, List<Message>>, ClientStep> next);
    }

    private final String node;
    private final PollRequestBuilder pollRequests;

    /** Whether the final polls began with a seek to the beginning, as on upstream Maelstrom. */
    private final boolean beganWithSeek;

    /** By key and offset, the sends whose messages the node has not returned. No key has an empty map. */
    private final SortedMap<String, NavigableMap<Long, Op>> missingSends = new TreeMap<>();

    /** The node's last poll that is flagged as final, if there is one. */
    private Optional<Op> lastFlaggedPoll = Optional.empty();

    /**
     * Whether the latest reply to {@link #request} had none of the missing messages. A poll need not return all that a
     * node has, so only such a reply proves anything.
     */
    private boolean isStalled;

    private LogBacklog(String node, boolean beganWithSeek, PollRequestBuilder pollRequests) {
        this.node = node;
        this.beganWithSeek = beganWithSeek;
        this.pollRequests = pollRequests;
    }

    /** Returns the backlog of each node whose final polls lack a message, sorted by node. */
    public static List<Backlog> in(History history, Settings settings, PollRequestBuilder pollRequests) {
        Map<String, NavigableMap<Long, Op>> sends = new HashMap<>(); // by key and offset
        Map<String, LogBacklog> byNode = new TreeMap<>();
        for (Op op : history.clientOps().filter(LogBacklog::isRelevantCompletion).toList()) {
            String node = settings.nodeOf(op.process());
            boolean isFirstSeek = op.seeksToBeginning() && !byNode.containsKey(node);
            boolean isFlaggedAssign = op.isFinal() && op.f().equals("assign");
            if (op.f().equals("send")) {
                addSend(sends, op);
                byNode.clear(); // no poll so far was a final one
            } else if (isFirstSeek || isFlaggedAssign) {
                LogBacklog backlog = new LogBacklog(node, op.seeksToBeginning(), pollRequests);
                backlog.expect(OpRecords.assignedKeys(op.value()), sends);
                byNode.put(node, backlog);
            } else if (byNode.containsKey(node)) {
                byNode.get(node).noteFinalOperation(op);
            }
        }
        return byNode.values().stream()
                .filter(backlog -> backlog.beganWithSeek || backlog.lastFlaggedPoll.isPresent())
                .filter(backlog -> backlog.size() > 0)
                .map(Backlog.class::cast)
                .toList();
    }

    /** Whether this is a successful operation, or any end of one that is flagged as final. */
    private static boolean isRelevantCompletion(Op op) {
        return op.isOk() || (op.isFinal() && !op.isInvoke());
    }

    private static void addSend(Map<String, NavigableMap<Long, Op>> sends, Op send) {
        Map<String, Long> offsetByKey = OpRecords.of(send).maxOffsets();
        offsetByKey.forEach((key, offset) -> sends.computeIfAbsent(key, _ -> new TreeMap<>()).put(offset, send));
    }

    /** Counts all messages of these keys as missing, until a poll returns them. */
    private void expect(List<String> keys, Map<String, NavigableMap<Long, Op>> sends) {
        for (String key : keys) {
            if (sends.containsKey(key)) {
                missingSends.put(key, new TreeMap<>(sends.get(key)));
            }
        }
    }

    private void noteFinalOperation(Op op) {
        markReturned(OpRecords.of(op).messages());
        if (op.isFinal() && op.f().equals("poll")) {
            lastFlaggedPoll = Optional.of(op);
        }
    }

    private void markReturned(Map<String, List<Message>> messagesByKey) {
        for (Map.Entry<String, List<Message>> polled : messagesByKey.entrySet()) {
            NavigableMap<Long, Op> sends = missingSends.get(polled.getKey());
            if (sends == null) {
                continue;
            }
            for (Message message : polled.getValue()) {
                sends.remove(message.offset());
            }
            if (sends.isEmpty()) {
                missingSends.remove(polled.getKey());
            }
        }
    }

    @Override
    public String node() {
        return node;
    }

    @Override
    public int size() {
        return missingSends.values().stream().mapToInt(Map::size).sum();
    }

    /** Returns a poll of each incomplete log, from its first missing offset. */
    @Override
    public ClientStep.Ask request() {
        Map<String, Long> offsets = new TreeMap<>();
        missingSends.forEach((key, sends) -> offsets.put(key, sends.firstKey()));
        return pollRequests.build(offsets, this::onReply);
    }

    private ClientStep onReply(Map<String, List<Message>> messagesByKey) {
        int sizeBefore = size();
        markReturned(messagesByKey);
        isStalled = size() == sizeBefore;
        return new ClientStep.Done(null);
    }

    @Override
    public Optional<Violation> violation(long waitedNanos) {
        if (!isStalled) {
            return Optional.empty();
        }
        String key = missingSends.firstKey();
        long offset = missingSends.get(key).firstKey();
        Op send = missingSends.get(key).get(offset);
        Object value = OpRecords.of(send).messages().get(key).getFirst().value();

        List<Op> operations = Stream.concat(Stream.of(send), lastFlaggedPoll.stream()).toList();
        Violation.Proof proof = clients -> explain(key, value, offset, clients.at(send), waitedNanos);
        Violation.Others otherMessages = new Violation.Others(size() - 1, "message", List.of());
        return Optional.of(new Violation("unseen", List.of(key, value), operations, proof, otherMessages));
    }

    private List<String> explain(String key, Object value, long offset, String sender, long waitedNanos) {
        String claim =
                "Key %s, unseen on %s: its final polls miss message %s, and so do its polls for %s more."
                        .formatted(Json.write(key), node, Json.write(value), Times.seconds(waitedNanos));
        String acknowledgement = "%s was told that it has offset %d.".formatted(sender, offset);
        if (beganWithSeek) {
            return List.of(claim, acknowledgement, "Upstream Maelstrom asks only that some node returns it.");
        }
        return List.of(claim, acknowledgement);
    }
}
