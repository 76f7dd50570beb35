package bench.report.cost;

import module java.base;
import bench.history.BodyMemo;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.net.Message;
import bench.net.Service;
import bench.report.cost.Sent.Content;
import bench.report.cost.Sent.Flow;
import bench.report.graph.LinkedMessage;
import bench.report.graph.MessageGraph;

/** Sorts the messages of a journal into flows, and notes the fates that the graph has decided. */
final class FlowClassifier implements Journal {
    private static final Pattern NUMBERED = Pattern.compile("[a-zA-Z]*+\\d[a-zA-Z\\d]*");

    final SequencedMap<Long, Sent> messages = new LinkedHashMap<>();
    final Map<Flow, List<Sent>> flows = new LinkedHashMap<>();

    /** The requests of clients' operations, without those of the final phase. */
    final List<Sent> requests = new ArrayList<>();

    final Map<String, Integer> requestCounts = new HashMap<>();
    final PollLag pollLag = new PollLag();
    long operations;

    private final MessageGraph graph;
    private final BodyMemo<Integer> bodyBytes = new BodyMemo<>(Event.Send::bodyBytes);
    private final BodyMemo<Digest> digests;
    private final Map<ContentKey, Content> contents = new HashMap<>();
    private final Map<String, String> keyForms = new HashMap<>();
    private final Set<String> busyClients = new HashSet<>();
    private boolean isInFinalPolls;

    /** Two independent hashes of 32 bits stand for a body, because those of a run may not fit into memory. */
    private record Digest(int hash, long checksum) {

        static Digest of(Event.Send send, String msgId) {
            String body = send.body().replace("\"msg_id\":" + msgId, "");
            CRC32C checksum = new CRC32C();
            checksum.update(body.getBytes(StandardCharsets.UTF_8));
            return new Digest(body.hashCode(), checksum.getValue());
        }
    }

    private record ContentKey(String src, String dest, Digest body) {}

    FlowClassifier(MessageGraph graph) {
        this.graph = graph;
        this.digests = new BodyMemo<>(send -> Digest.of(send, graph.get(send.id()).header().msgId()));
    }

    @Override
    public void record(long nanos, Event event) {
        switch (event) {
            case Event.Send send -> send(nanos, send);
            case Event.Recv recv when messages.get(recv.id()) instanceof Sent message -> arrive(message);
            case Event.Lost lost when messages.get(lost.id()) instanceof Sent message -> message.isLost = true;
            case Event.Operation(Op op, _, String client) -> {
                operations += op.isInvoke() ? 1 : 0;
                isInFinalPolls |= op.seeksToBeginning();
                if (op.isInvoke() && !op.isFinal() && !isInFinalPolls) {
                    busyClients.add(client);
                } else {
                    busyClients.remove(client);
                }
            }
            default -> {}
        }
    }

    private void send(long nanos, Event.Send send) {
        LinkedMessage linked = graph.get(send.id());
        Sent message = new Sent(send.id(), nanos, send.src(), linked.header());
        messages.put(message.id, message);
        Optional<Sent> cause = graph.causeOf(linked).map(earlier -> messages.get(earlier.id()));
        if (linked.request().isPresent()) {
            answer(messages.get(linked.request().getAsLong()), message, send);
        } else if (linked.isClientRequest() || cause.isPresent() && !cause.get().origin.isEmpty()) {
            linked.origin().ifPresent(request -> message.origin = graph.get(request).type());
        }
        if (Message.isBetweenServers(send.src(), send.dest())) {
            classify(message, send, cause);
        } else if (linked.isClientRequest()) {
            requestCounts.merge(message.header.type(), 1, Integer::sum);
            if (busyClients.contains(send.src())) {
                requests.add(message);
                pollLag.request(message, send.body());
            }
        }
    }

    private void answer(Sent request, Sent reply, Event.Send send) {
        reply.origin = request.origin;
        if (request.reply == null) {
            request.reply = reply;
            reply.request = request;
            pollLag.reply(reply, send.body());
        }
    }

    private void classify(Sent message, Event.Send send, Optional<Sent> cause) {
        boolean isToService = Service.NAMES.contains(send.dest());
        String service = isToService ? send.dest() : Service.NAMES.contains(send.src()) ? send.src() : "";
        message.flow =
                new Flow(
                        message.header.type(),
                        service,
                        message.header.isReply(),
                        isToService ? keyForm(message.header.key()) : "",
                        cause.isEmpty() ? "" : cause.get().header.type(),
                        message.origin);
        flows.computeIfAbsent(message.flow, _ -> new ArrayList<>()).add(message);
        message.bytes = bodyBytes.get(send);
        if (!message.header.isReply()) {
            ContentKey key = new ContentKey(send.src(), send.dest(), digests.get(send));
            message.content = contents.computeIfAbsent(key, _ -> new Content());
            message.isRepetition = message.content.count++ > 0;
            message.content.lastRetry = cause.isEmpty() ? message : message.content.lastRetry;
        }
    }

    private String keyForm(String key) {
        return keyForms.computeIfAbsent(key, _ -> NUMBERED.matcher(key).replaceAll("#"));
    }

    private static void arrive(Sent message) {
        if (message.request != null && message.request.content instanceof Content content) {
            message.isAfterRetry = content.lastRetry != null && content.lastRetry.nanos > message.request.nanos;
        }
    }
}
