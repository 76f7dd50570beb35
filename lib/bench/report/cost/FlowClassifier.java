package bench.report.cost;

import module java.base;
import bench.history.BodyMemo;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.net.Message;
import bench.net.Service;
import bench.report.cost.ProfiledMessage.Flow;
import bench.report.cost.ProfiledMessage.Repetitions;
import bench.report.graph.LinkedMessage;
import bench.report.graph.MessageGraph;

/**
 * Reads a journal for a profile, and sorts its server messages into flows. A <em>flow</em> is a group of messages that
 * are sent for the same reason, such as "gossip that a timer sends" or "a read of lin-kv for a client's poll".
 *
 * <p>It also notes which messages were lost or repeated, and pairs the clients' requests with their replies. The
 * journal must have at most one arrival or loss for each message.
 */
final class FlowClassifier implements Journal {

    /** Matches a part of a key that has a digit, such as {@code k7} and {@code 12} in {@code log-k7-12}. */
    private static final Pattern NUMBERED_PART = Pattern.compile("[a-zA-Z]*+\\d[a-zA-Z\\d]*");

    /** All messages by their ids, in the order of sending. */
    final SequencedMap<Long, ProfiledMessage> messages = new LinkedHashMap<>();

    /** The server messages of each flow. */
    final Map<Flow, List<ProfiledMessage>> flows = new LinkedHashMap<>();

    /** The clients' requests whose latency counts: those of operations before the final reads. */
    final List<ProfiledMessage> measuredRequests = new ArrayList<>();

    /** How many requests of each type the clients have sent, in all phases. */
    final Map<String, Integer> requestCounts = new HashMap<>();

    final PollLag pollLag = new PollLag();
    long operationCount;

    private final MessageGraph graph;
    private final BodyMemo<Integer> bodyBytes = new BodyMemo<>(Event.Send::bodyBytes);
    private final BodyMemo<Digest> digests;
    private final Map<RepetitionKey, Repetitions> repetitions = new HashMap<>();

    /** Caches the results of {@link #keyPattern}. */
    private final Map<String, String> keyPatterns = new HashMap<>();

    /** The clients that are in an operation whose latency counts. */
    private final Set<String> measuredClients = new HashSet<>();

    /** Whether Kafka's final polls have begun, which read each log from its beginning. */
    private boolean isInFinalPolls;

    /**
     * Stands for a body without its {@code msg_id}, because the bodies of a run may not fit into memory. Two
     * independent hashes of 32 bits make a collision unlikely.
     */
    private record Digest(int hash, long checksum) {

        static Digest of(Event.Send send, String msgId) {
            String body = send.body().replace("\"msg_id\":" + msgId, "");
            CRC32C checksum = new CRC32C();
            checksum.update(body.getBytes(StandardCharsets.UTF_8));
            return new Digest(body.hashCode(), checksum.getValue());
        }
    }

    /** What a message has in common with its repetitions. */
    private record RepetitionKey(String src, String dest, Digest body) {}

    FlowClassifier(MessageGraph graph) {
        this.graph = graph;
        this.digests = new BodyMemo<>(send -> Digest.of(send, graph.get(send.id()).header().msgId()));
    }

    /** Returns the flow of a message; empty if it is from or to a client, or is not among the counted messages. */
    Optional<Flow> flowOf(long id) {
        return Optional.ofNullable(messages.get(id)).map(message -> message.flow);
    }

    @Override
    public void record(long nanos, Event event) {
        switch (event) {
            case Event.Send send -> noteSend(nanos, send);
            case Event.Recv recv when messages.get(recv.id()) instanceof ProfiledMessage message ->
                    noteArrival(message);
            case Event.Lost lost when messages.get(lost.id()) instanceof ProfiledMessage message ->
                    message.isLost = true;
            case Event.Operation(Op op, _, String client) -> noteOperation(op, client);
            default -> {}
        }
    }

    private void noteOperation(Op op, String client) {
        if (op.isInvoke()) {
            operationCount++;
        }
        isInFinalPolls |= op.seeksToBeginning();
        if (op.isInvoke() && !op.isFinal() && !isInFinalPolls) {
            measuredClients.add(client);
        } else {
            measuredClients.remove(client);
        }
    }

    private void noteSend(long nanos, Event.Send send) {
        LinkedMessage linked = graph.get(send.id());
        ProfiledMessage message = new ProfiledMessage(send.id(), nanos, send.src(), linked.header());
        messages.put(message.id, message);

        // The message whose arrival has woken the sender. There is none if a timer did.
        Optional<ProfiledMessage> cause = graph.causeOf(linked).map(earlier -> messages.get(earlier.id()));
        boolean continuesClientRequest = cause.isPresent() && !cause.get().originType.isEmpty();
        if (linked.request().isPresent()) {
            noteReply(messages.get(linked.request().getAsLong()), message, send.body());
        } else if (linked.isClientRequest() || continuesClientRequest) {
            linked.origin().ifPresent(requestId -> message.originType = graph.get(requestId).type());
        }

        if (Message.isBetweenServers(send.src(), send.dest())) {
            noteServerMessage(message, send, cause);
        } else if (linked.isClientRequest()) {
            noteClientRequest(message, send.body());
        }
    }

    private void noteReply(ProfiledMessage request, ProfiledMessage reply, String body) {
        reply.originType = request.originType;
        boolean isFirstReply = request.reply == null;
        if (isFirstReply) {
            request.reply = reply;
            reply.request = request;
            pollLag.noteReply(reply, body);
        }
    }

    private void noteClientRequest(ProfiledMessage request, String body) {
        requestCounts.merge(request.header.type(), 1, Integer::sum);
        if (measuredClients.contains(request.src)) {
            measuredRequests.add(request);
            pollLag.noteRequest(request, body);
        }
    }

    private void noteServerMessage(ProfiledMessage message, Event.Send send, Optional<ProfiledMessage> cause) {
        message.flow = chooseFlow(message, send, cause);
        flows.computeIfAbsent(message.flow, _ -> new ArrayList<>()).add(message);
        message.bytes = bodyBytes.get(send);
        if (message.header.isReply()) {
            return;
        }

        RepetitionKey key = new RepetitionKey(send.src(), send.dest(), digests.get(send));
        message.repetitions = repetitions.computeIfAbsent(key, _ -> new Repetitions());
        message.isRepetition = message.repetitions.count > 0;
        message.repetitions.count++;
        if (cause.isEmpty()) {
            message.repetitions.lastRetry = message;
        }
    }

    private Flow chooseFlow(ProfiledMessage message, Event.Send send, Optional<ProfiledMessage> cause) {
        String service = "";
        String keyPattern = "";
        if (Service.NAMES.contains(send.dest())) {
            service = send.dest();
            keyPattern = keyPattern(message.header.key());
        } else if (Service.NAMES.contains(send.src())) {
            service = send.src();
        }
        String causeType = cause.isPresent() ? cause.get().header.type() : "";
        boolean isReply = message.header.isReply();
        return new Flow(message.header.type(), service, isReply, keyPattern, causeType, message.originType);
    }

    /** Returns what the keys of one purpose have in common: {@code log-k7-12} becomes {@code log-#-#}. */
    private String keyPattern(String key) {
        return keyPatterns.computeIfAbsent(key, _ -> NUMBERED_PART.matcher(key).replaceAll("#"));
    }

    /** Marks a reply that arrives after a timer has already sent its request again. */
    private static void noteArrival(ProfiledMessage message) {
        ProfiledMessage request = message.request;
        if (request != null && request.repetitions != null) {
            ProfiledMessage lastRetry = request.repetitions.lastRetry;
            message.isAfterRetry = lastRetry != null && lastRetry.sentNanos > request.sentNanos;
        }
    }
}
