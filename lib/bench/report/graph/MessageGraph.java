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

/** The messages of a run, linked as its journal has recorded: what caused each, what it answers, and whom it serves. */
public final class MessageGraph {
    public final MessageFates fates;
    private final Map<Long, LinkedMessage> messages = new HashMap<>();

    /** By request, the first reply. */
    private final Map<Long, LinkedMessage> replies = new HashMap<>();

    private final Supplier<Set<Map.Entry<String, Long>>> sendsToServers =
            new Lazy<>(() ->
                    messages.values().stream()
                            .filter(it -> !Message.isClient(it.dest()))
                            .map(it -> Map.entry(it.src(), it.nanos()))
                            .collect(Collectors.toSet()));

    /** @param events replays all events of the run to a journal; it is called once */
    public MessageGraph(Consumer<Journal> events) {
        Journal linker = new CauseInferrer(new Reader());
        this.fates = new MessageFates(reader -> events.accept(Journal.all(List.of(linker, reader))));
    }

    public LinkedMessage get(long id) {
        return Objects.requireNonNull(messages.get(id), "the run has no such message");
    }

    /** The message that a cause names, if it names one. */
    public Optional<LinkedMessage> find(Cause cause) {
        return cause instanceof Cause.Arrival(long id) ? Optional.ofNullable(messages.get(id)) : Optional.empty();
    }

    /** The message that had woken its sender. */
    public Optional<LinkedMessage> causeOf(LinkedMessage message) {
        return find(message.attribution().cause());
    }

    public Optional<LinkedMessage> replyTo(long request) {
        return Optional.ofNullable(replies.get(request));
    }

    public boolean hasSentToServer(String node, long nanos) {
        return sendsToServers.get().contains(Map.entry(node, nanos));
    }

    private final class Reader implements Journal {
        /** By client, the operation that it waits for, and its last request. */
        private final Map<String, Op> operations = new HashMap<>();

        private final Map<String, LinkedMessage> lastRequests = new HashMap<>();
        private final BodyMemo<Header> headers = new BodyMemo<>(send -> Header.of(send.body()));

        @Override
        public void record(long nanos, Event event) {
            if (event instanceof Event.Send send) {
                add(nanos, send);
            } else if (event instanceof Event.Operation(Op op, _, String client)) {
                operations.compute(client, (_, _) -> op.isInvoke() ? op : null);
                lastRequests.remove(client);
            }
        }

        private void add(long nanos, Event.Send send) {
            Header header = headers.get(send);
            Optional<LinkedMessage> parent = parentOf(send, header);
            OptionalLong origin = parent.map(LinkedMessage::origin).orElse(OptionalLong.empty());
            Optional<Op> operation = parent.flatMap(LinkedMessage::operation);
            if (parent.isEmpty() && Message.isClient(send.src())) {
                origin = OptionalLong.of(send.id());
                operation = Optional.ofNullable(operations.get(send.src()));
            }
            LinkedMessage message =
                    new LinkedMessage(
                            send.id(),
                            nanos,
                            send.src(),
                            send.dest(),
                            header,
                            send.attribution(),
                            send.request(),
                            origin,
                            operation);
            messages.put(send.id(), message);
            send.request().ifPresent(request -> replies.putIfAbsent(request, message));
            if (message.isClientRequest()) {
                lastRequests.put(send.src(), message);
            }
        }

        /** The earlier message whose work this one continues. */
        private Optional<LinkedMessage> parentOf(Event.Send send, Header header) {
            if (send.request().isPresent()) {
                return Optional.ofNullable(messages.get(send.request().getAsLong()));
            }
            if (lastRequests.get(send.src()) instanceof LinkedMessage last
                    && !replies.containsKey(last.id())
                    && last.operation().isPresent()
                    && last.header().msgId().equals(header.msgId())) {
                return Optional.of(last); // a node forwards it in the client's name
            }
            return find(send.attribution().owner());
        }
    }
}
