import module java.base;
import bench.history.Cause;
import bench.history.Event;
import bench.history.FaultType;
import bench.history.Journal;
import bench.history.Op;
import bench.net.Message;
import tools.jackson.databind.JsonNode;

/** Looks events up in a journal for the {@link TraceOracle}. A position is the number of an event, from 0. */
final class JournalFacts {
    private final List<Event> events = new ArrayList<>();
    private final List<Long> times = new ArrayList<>();
    private final Map<Long, Sent> messages = new LinkedHashMap<>();

    /** A message, with the positions at which it was sent, arrived and was lost. */
    final class Sent {
        final Event.Send send;
        final int position = events.size();
        final List<Integer> arrivals = new ArrayList<>();
        final List<Integer> losses = new ArrayList<>();
        final List<Sent> replies = new ArrayList<>();
        boolean isHeldBack;
        private final Optional<Op> operation;

        private Sent(Event.Send send) {
            this.send = send;
            if (Message.isClient(send.src())) {
                operation = operationOf(send.src(), position);
            } else if (request().isPresent()) {
                operation = request().get().operation;
            } else {
                operation =
                        send.attribution().owner() instanceof Cause.Arrival(long id)
                                ? message(id).operation
                                : Optional.empty();
            }
        }

        JsonNode body() {
            return send.body().json();
        }

        String type() {
            return body().path("type").asString("");
        }

        /** Equal for a message and its repetitions. The init of each node counts as the same. */
        JsonNode content() {
            return send.body().json().deepCopy().remove(List.of("msg_id", "in_reply_to", "node_id"));
        }

        /** Where a trace may show it. */
        List<Integer> places() {
            return !arrivals.isEmpty() ? arrivals : !losses.isEmpty() ? losses : List.of(position);
        }

        Optional<Sent> request() {
            return send.request().stream().mapToObj(messages::get).findFirst();
        }

        /** Where its sender had the reply. */
        int answeredAt() {
            return replies.stream().flatMap(reply -> reply.arrivals.stream()).findFirst().orElse(size());
        }

        /** Whether the nemesis has its receiver down when it is sent, or at some later time. */
        boolean meetsKill() {
            return isKilled(send.dest(), position)
                    || between(position, size()).anyMatch(event -> kills(event, send.dest()));
        }

        boolean isOvertaken() {
            return !arrivals.isEmpty()
                    && between(position, arrivals.getFirst())
                            .anyMatch(event ->
                                    event instanceof Event.Recv(long id, String src, String dest)
                                            && id > send.id()
                                            && src.equals(send.src())
                                            && dest.equals(send.dest()));
        }

        /** The invocation of the operation that it serves. */
        Optional<Op> operation() {
            return operation;
        }
    }

    JournalFacts(Consumer<Journal> journal) {
        journal.accept((nanos, event) -> {
            switch (event) {
                case Event.Send send -> {
                    Sent sent = new Sent(send);
                    messages.put(send.id(), sent);
                    sent.request().ifPresent(request -> request.replies.add(sent));
                }
                case Event.Recv recv -> message(recv.id()).arrivals.add(size());
                case Event.Lost lost -> message(lost.id()).losses.add(size());
                case Event.Late late -> message(late.id()).isHeldBack = true;
                default -> {}
            }
            events.add(event);
            times.add(nanos);
        });
    }

    int size() {
        return events.size();
    }

    Event event(int position) {
        return events.get(position);
    }

    long nanos(int position) {
        return times.get(position);
    }

    Sent message(long id) {
        return messages.get(id);
    }

    Stream<Sent> messages() {
        return messages.values().stream();
    }

    /** The message that takes effect at this position. */
    Optional<Sent> messageAt(int position) {
        return Optional.ofNullable(
                        switch (event(position)) {
                            case Event.Send send -> message(send.id());
                            case Event.Recv recv -> message(recv.id());
                            case Event.Lost lost -> message(lost.id());
                            default -> null;
                        })
                .filter(sent -> sent.places().contains(position));
    }

    /** Without both ends. */
    Stream<Event> between(int from, int to) {
        return IntStream.range(from + 1, to).mapToObj(events::get);
    }

    /** The events of one type before a position, the latest first. */
    <E extends Event> Stream<E> before(int position, Class<E> type) {
        return events.subList(0, position).reversed().stream().filter(type::isInstance).map(type::cast);
    }

    /** The invocation for which a client waits just before a position. */
    Optional<Op> operationOf(String client, int position) {
        return before(position, Event.Operation.class)
                .filter(event -> event.client().equals(client))
                .findFirst()
                .map(Event.Operation::op)
                .filter(Op::isInvoke);
    }

    /** Whether the nemesis has killed a node since its last start. The end of a run does not count. */
    boolean isKilled(String node, int position) {
        Event start = new Event.NodeChange(node, Event.State.STARTED, null);
        return before(position, Event.class)
                .takeWhile(event -> !event.equals(start))
                .anyMatch(event -> kills(event, node));
    }

    private static boolean kills(Event event, String node) {
        return event instanceof Event.Fault fault
                && fault.begins()
                && fault.type() == FaultType.KILL
                && fault.target().nodes().contains(node);
    }

    /** The reply that a store gave to the request which arrived at this position. */
    Optional<JsonNode> storeReply(int position) {
        return messageAt(position).stream()
                .filter(request -> request.arrivals.contains(position))
                .flatMap(request -> request.replies.stream().skip(request.arrivals.indexOf(position)))
                .findFirst()
                .map(Sent::body);
    }

    /** The value that a request's key was last given before a position. */
    Optional<JsonNode> newestValue(Sent request, int position) {
        JsonNode key = request.body().path("key");
        Optional<JsonNode> value = Optional.empty();
        for (int at = position - 1; at >= 0; at--) {
            if (event(at) instanceof Event.Recv recv && recv.dest().equals(request.send.dest())) {
                JsonNode body = message(recv.id()).body();
                String answer = storeReply(at).map(reply -> reply.path("type").asString()).orElse("");
                if (body.path("key").equals(key) && answer.matches("write_ok|cas_ok")) {
                    value = Optional.of(body.path(answer.equals("cas_ok") ? "to" : "value"));
                    if (!value.get().equals(body.path("from"))) { // otherwise it has at most created the key
                        return value;
                    }
                }
            }
        }
        return value;
    }
}
