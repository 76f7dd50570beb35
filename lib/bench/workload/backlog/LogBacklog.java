package bench.workload.backlog;

import module java.base;
import bench.base.text.Times;
import bench.check.MissedWrite;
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

    /** The acknowledged messages that the node has not returned. */
    private final SentMessages missing;

    /** The node's last poll that is flagged as final, if there is one. */
    private Optional<Op> lastFlaggedPoll = Optional.empty();

    /**
     * Whether the latest reply to {@link #request} had none of the missing messages. A poll need not return all that a
     * node has, so only such a reply proves anything.
     */
    private boolean isStalled;

    private LogBacklog(String node, boolean beganWithSeek, SentMessages missing, PollRequestBuilder pollRequests) {
        this.node = node;
        this.beganWithSeek = beganWithSeek;
        this.missing = missing;
        this.pollRequests = pollRequests;
    }

    /** Returns the backlog of each node whose final polls lack a message, sorted by node. */
    public static List<Backlog> in(History history, Settings settings, PollRequestBuilder pollRequests) {
        SentMessages sent = new SentMessages();
        Map<String, LogBacklog> byNode = new TreeMap<>();
        for (Op op : history.clientOps().filter(LogBacklog::isRelevantCompletion).toList()) {
            String node = settings.nodeOf(op.process());
            boolean isFirstSeek = op.seeksToBeginning() && !byNode.containsKey(node);
            boolean isFlaggedAssign = op.isFinal() && op.f().equals("assign");
            if (op.f().equals("send")) {
                sent.add(op);
                byNode.clear(); // no poll so far was a final one
            } else if (isFirstSeek || isFlaggedAssign) {
                SentMessages expected = sent.copyOfKeys(OpRecords.assignedKeys(op.value()));
                byNode.put(node, new LogBacklog(node, op.seeksToBeginning(), expected, pollRequests));
            } else if (byNode.containsKey(node)) {
                byNode.get(node).noteFinalOperation(op);
            }
        }
        return byNode.values().stream()
                .filter(LogBacklog::hasFinalPolls)
                .filter(backlog -> backlog.size() > 0)
                .map(Backlog.class::cast)
                .toList();
    }

    /** Whether this completes an operation that succeeded, or one that is flagged as final. */
    private static boolean isRelevantCompletion(Op op) {
        return op.isOk() || (op.isFinal() && !op.isInvoke());
    }

    /** Whether the node had its final polls. A flagged assign alone is not enough: a flagged poll must follow. */
    private boolean hasFinalPolls() {
        return beganWithSeek || lastFlaggedPoll.isPresent();
    }

    private void noteFinalOperation(Op op) {
        missing.removeAll(OpRecords.of(op).messages());
        if (op.isFinal() && op.f().equals("poll")) {
            lastFlaggedPoll = Optional.of(op);
        }
    }

    @Override
    public String node() {
        return node;
    }

    @Override
    public int size() {
        return missing.size();
    }

    /** Returns a poll of each incomplete log, from its first missing offset. */
    @Override
    public ClientStep.Ask request() {
        return pollRequests.build(missing.firstOffsets(), this::onReply);
    }

    private ClientStep onReply(Map<String, List<Message>> messagesByKey) {
        int sizeBefore = size();
        missing.removeAll(messagesByKey);
        isStalled = size() == sizeBefore;
        return new ClientStep.Done(null);
    }

    @Override
    public Optional<Violation> violation(long waitedNanos) {
        if (!isStalled) {
            return Optional.empty();
        }
        SortedMap<String, Long> firstOffsets = missing.firstOffsets();
        String key = firstOffsets.firstKey();
        long offset = firstOffsets.get(key);
        Op send = missing.sendAt(key, offset);
        Object value = OpRecords.of(send).messages().get(key).getFirst().value();

        List<Op> operations = Stream.concat(Stream.of(send), lastFlaggedPoll.stream()).toList();
        Violation.Proof proof = clients -> explain(key, value, offset, clients.at(send), waitedNanos);
        Violation.Others otherMessages = new Violation.Others(size() - 1, "message", List.of());
        Violation unseen = new Violation("unseen", List.of(key, value), operations, proof, otherMessages);
        return Optional.of(unseen.missing(Optional.of(MissedWrite.neverRead(send, key, value))));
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
