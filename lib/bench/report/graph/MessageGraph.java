package bench.report.graph;

import module java.base;
import bench.base.Lazy;
import bench.history.BodyMemo;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.net.CauseInferrer;
import bench.net.Header;
import bench.net.Message;

/**
 * The messages of a run, each linked to what caused it, to the request that it answers, and to the client's operation
 * that it serves.
 *
 * <p>For example, a client sends {@code add} to n1, which sends {@code cas} to a store, which replies. All three serve
 * the client's operation: a message inherits its operation from the earlier message whose work it continues.
 */
public final class MessageGraph {

    /** Says which messages arrived, came late, or were lost. */
    public final MessageFates fates;

    private final Map<Long, LinkedMessage> messagesById = new HashMap<>();
    private final Map<Long, LinkedMessage> firstRepliesByRequestId = new HashMap<>();

    /** The sender and the time of each message to a node or a service. Few explanations need these. */
    private final Supplier<Set<Map.Entry<String, Long>>> sendsToServers = new Lazy<>(this::collectSendsToServers);

    /** @param events replays all events of the run to a journal; it is called once */
    public MessageGraph(Consumer<Journal> events) {
        // A single replay both links the messages and decides their fates.
        Journal linker = new CauseInferrer(new Linker());
        this.fates = new MessageFates(classifier -> events.accept(Journal.all(List.of(linker, classifier))));
    }

    /** Returns the message with this id, which must exist. */
    public LinkedMessage get(long id) {
        return Objects.requireNonNull(messagesById.get(id), "the run has no such message");
    }

    /** Returns the message that has arrived, if the cause is an arrival; empty for other causes, such as a timer. */
    public Optional<LinkedMessage> messageBehind(Cause cause) {
        return cause instanceof Cause.Arrival(long id) ? Optional.ofNullable(messagesById.get(id)) : Optional.empty();
    }

    /** Returns the message whose arrival had woken the sender of this message, if any. */
    public Optional<LinkedMessage> causeOf(LinkedMessage message) {
        return messageBehind(message.attribution().cause());
    }

    /** Returns the first reply that was sent to a request, whether or not it arrived. */
    public Optional<LinkedMessage> replyTo(long requestId) {
        return Optional.ofNullable(firstRepliesByRequestId.get(requestId));
    }

    /** Whether a node has sent a message to a node or a service at exactly this time. */
    public boolean hasSentToServer(String node, long nanos) {
        return sendsToServers.get().contains(Map.entry(node, nanos));
    }

    /** Returns how many messages each server has sent to each other server: by sender, and then by receiver. */
    public Map<String, Map<String, Long>> serverMessagesByLink() {
        Map<String, Map<String, Long>> counts = new HashMap<>();
        for (LinkedMessage message : messagesById.values()) {
            if (Message.isBetweenServers(message.src(), message.dest())) {
                counts.computeIfAbsent(message.src(), _ -> new HashMap<>()).merge(message.dest(), 1L, Long::sum);
            }
        }
        return counts;
    }

    private Set<Map.Entry<String, Long>> collectSendsToServers() {
        return messagesById.values().stream()
                .filter(message -> !Message.isClient(message.dest()))
                .map(message -> Map.entry(message.src(), message.nanos()))
                .collect(Collectors.toSet());
    }

    /** Reads the journal, and adds each message to the graph. */
    private final class Linker implements Journal {

        /** By client, the invocation of the operation that it waits for. */
        private final Map<String, Op> openOperations = new HashMap<>();

        /** By client, its last request since an operation began or ended. */
        private final Map<String, LinkedMessage> lastRequests = new HashMap<>();

        private final BodyMemo<Header> headers = new BodyMemo<>(send -> Header.of(send.body()));

        @Override
        public void record(long nanos, Event event) {
            if (event instanceof Event.Send send) {
                add(link(nanos, send));
            } else if (event instanceof Event.Operation(Op op, _, String client)) {
                if (op.isInvoke()) {
                    openOperations.put(client, op);
                } else {
                    openOperations.remove(client);
                }
                lastRequests.remove(client);
            }
        }

        private void add(LinkedMessage message) {
            messagesById.put(message.id(), message);
            if (message.request().isPresent()) {
                firstRepliesByRequestId.putIfAbsent(message.request().getAsLong(), message);
            }
            if (message.isClientRequest()) {
                lastRequests.put(message.src(), message);
            }
        }

        private LinkedMessage link(long nanos, Event.Send send) {
            Header header = headers.get(send);
            Optional<LinkedMessage> parent = parentOf(send, header);

            OptionalLong origin = OptionalLong.empty();
            Optional<Op> operation = Optional.empty();
            if (parent.isPresent()) {
                origin = parent.get().origin();
                operation = parent.get().operation();
            } else if (Message.isClient(send.src())) {
                origin = OptionalLong.of(send.id());
                operation = Optional.ofNullable(openOperations.get(send.src()));
            }

            return new LinkedMessage(
                    send.id(),
                    nanos,
                    send.src(),
                    send.dest(),
                    header,
                    send.attribution(),
                    send.request(),
                    origin,
                    operation);
        }

        /**
         * Returns the earlier message whose work this one continues: the request that it answers, the client's request
         * that it forwards, or else the message that began its sender's handler.
         */
        private Optional<LinkedMessage> parentOf(Event.Send send, Header header) {
            if (send.request().isPresent()) {
                return Optional.ofNullable(messagesById.get(send.request().getAsLong()));
            }
            LinkedMessage clientRequest = lastRequests.get(send.src());
            if (clientRequest != null && isForwardOf(clientRequest, header)) {
                return Optional.of(clientRequest);
            }
            return messageBehind(send.attribution().owner());
        }

        /**
         * Whether a message in a client's name repeats the {@code msg_id} of that client's open request. It then comes
         * from a node that forwards the request.
         */
        private boolean isForwardOf(LinkedMessage clientRequest, Header header) {
            boolean isAnswered = firstRepliesByRequestId.containsKey(clientRequest.id());
            return !isAnswered
                    && clientRequest.operation().isPresent()
                    && clientRequest.header().msgId().equals(header.msgId());
        }
    }
}
