package bench.report.cost;

import module java.base;
import bench.check.FileOperation;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.history.format.Json;
import bench.net.Message;
import bench.report.cost.Incarnation.Arrival;
import bench.report.index.LinkedMessage;
import bench.report.index.RunIndex;
import tools.jackson.databind.JsonNode;

/**
 * Follows the values of a set workload, such as broadcast, through one pass over a journal. A node has a value once a
 * message has brought it, or a read shows it.
 *
 * <p>The nodes' protocol is unknown. In {@code {"type":"gossip","round":3,"values":[3,4]}}, either field might carry
 * the value 3, because values are small numbers, and so are counts and versions. So each field of each message type is
 * assumed to carry values until it is <em>refuted</em>, in one of two ways:
 *
 * <ul>
 *   <li>It holds something that its sender cannot know as a value. For example, n1 sends {@code "round":5} before any
 *       client has added 5, or before a chain of messages could have brought 5 to n1.
 *   <li>It only mentions values, without delivering them. For example, n2 gets {@code "have":[7]}, its next read still
 *       lacks 7, and {@code "values":[7]} arrives later. A field that looks like a version vector, such as {@code
 *       "lengths":{"n0":7,"n1":7}}, is refuted even if no read falls between the two messages.
 * </ul>
 *
 * <p>If a field is refuted after this pass has relied on it, the caller must repeat the pass.
 */
final class ValueFollower {

    /** For each type of client request that adds a value, the field that has the value. */
    private static final Map<String, String> VALUE_FIELD_BY_REQUEST = Map.of("broadcast", "message", "add", "element");

    /** A value in a body, and its place there. */
    private record Mention(TrackedValue value, BodyField field) {}

    /** The values in a body. They depend on the sender's vector clock, which limits what the sender can know. */
    private record ParsedBody(String text, int[] senderClock, List<Mention> mentions) {}

    /** A message in flight, with those of its values that the receiver may have lacked when it was sent. */
    private record InFlight(LinkedMessage message, int[] senderClock, List<Mention> newValues) {}

    /** The values by their JSON, in the order in which they were added. */
    final SequencedMap<Object, TrackedValue> values = new LinkedHashMap<>();

    /** For each node, what it got after each of its starts. */
    final Map<String, List<Incarnation>> incarnations = new LinkedHashMap<>();

    /** The types of the server messages in which a value was found. */
    final Set<String> typesWithValues = new HashSet<>();

    /** The nodes that were down when the last operation ended. */
    Set<String> downAtEnd = Set.of();

    private final RunIndex index;

    /** The root of all fields. Its members are the types of messages. */
    private final BodyField rootField;

    private final VectorClocks clocks = new VectorClocks();
    private final Set<String> downNodes = new HashSet<>();

    /** By client, when its last operation began. */
    private final Map<String, Long> invocationNanos = new HashMap<>();

    /** The values in clients' requests that are in flight, by message id. */
    private final Map<Long, Object> pendingAdditions = new HashMap<>();

    /** The server messages in flight, by id. */
    private final Map<Long, InFlight> inFlight = new HashMap<>();

    /** Gossip often sends one long body to many peers, so the last one is kept, and not parsed again. */
    private ParsedBody lastParsed = new ParsedBody("", new int[0], List.of());

    private boolean hasReliedOnRefutedField;

    /** @param rootField what earlier passes have found out about the fields; a new one for the first pass */
    ValueFollower(RunIndex index, BodyField rootField) {
        this.index = index;
        this.rootField = rootField;
    }

    /** Whether this pass has mistaken other data, such as a counter, for a value. Its results are then invalid. */
    boolean hasReliedOnRefutedField() {
        return hasReliedOnRefutedField;
    }

    /** Makes the pass. If no client adds a value, as in most workloads, the index has all that is needed. */
    void followValues() {
        boolean mayHaveValues =
                index.messages().stream()
                        .anyMatch(message ->
                                message.isClientRequest() && VALUE_FIELD_BY_REQUEST.containsKey(message.type()));
        boolean isOfWorkloadFile = // whose add and read may mean anything
                index.operations().stream().anyMatch(timed -> FileOperation.matches(timed.event().op().value()));
        if (mayHaveValues && !isOfWorkloadFile) {
            index.replay((Journal) this::noteEvent);
        } else {
            index.nodeChanges().forEach(change -> noteNodeChange(change.moment().nanos(), change.event()));
        }
    }

    private void noteEvent(long nanos, Event event) {
        if (hasReliedOnRefutedField) {
            return;
        }
        switch (event) {
            case Event.Send send -> noteSend(send);
            case Event.Recv recv -> noteArrival(nanos, recv);
            case Event.Lost lost when index.message(lost.id()).loss().isPresent() -> noteLoss(lost);
            case Event.Operation operation -> noteOperation(nanos, operation);
            case Event.NodeChange change -> noteNodeChange(nanos, change);
            default -> {}
        }
    }

    private void noteSend(Event.Send send) {
        if (Message.isClient(send.src())) {
            noteClientRequest(send);
        } else if (!values.isEmpty() && goesToAnotherServer(send)) {
            noteServerMessage(send);
        }
    }

    /** A node's message to itself spreads nothing. It may hold made-up values, for example to warm up the JVM. */
    private static boolean goesToAnotherServer(Event.Send send) {
        return !Message.isClient(send.dest()) && !send.dest().equals(send.src());
    }

    private void noteClientRequest(Event.Send request) {
        String valueField = VALUE_FIELD_BY_REQUEST.get(index.message(request.id()).type());
        if (valueField == null) {
            return;
        }
        JsonNode value = request.body().json().get(valueField);
        if (value != null && !value.isNull()) {
            pendingAdditions.put(request.id(), Json.read(value));
        }
    }

    private void noteServerMessage(Event.Send send) {
        LinkedMessage message = index.message(send.id());
        int[] senderClock = clocks.clockOf(send.src());
        ParsedBody body = parseAndRefute(message.type(), send.body().text(), senderClock);
        if (!body.mentions.isEmpty()) {
            typesWithValues.add(message.type());
        }
        List<Mention> newValues = valuesNewTo(currentIncarnation(send.dest()), body);
        newValues.forEach(mention -> mention.field().markReliedOn());

        inFlight.put(send.id(), new InFlight(message, senderClock, newValues));
    }

    /** Returns the values in a body that its receiver may lack. */
    private List<Mention> valuesNewTo(Incarnation receiver, ParsedBody body) {
        boolean hasAllValues = receiver.valueCount() == values.size() && receiver.doubtfulValues.isEmpty();
        if (hasAllValues) {
            return List.of();
        }
        List<Mention> newValues = new ArrayList<>(0);
        for (Mention mention : body.mentions()) {
            if (!mention.field().isRefuted() && receiver.mayLack(mention.value())) {
                newValues.add(mention);
            }
        }
        return newValues;
    }

    private void noteArrival(long nanos, Event.Recv recv) {
        if (pendingAdditions.containsKey(recv.id())) {
            addValue(pendingAdditions.remove(recv.id()), recv.dest(), nanos);
        } else if (inFlight.containsKey(recv.id())) {
            deliver(inFlight.remove(recv.id()), recv.dest(), nanos);
        }
    }

    /** Gives a node the value in a client's request, and advances the node's own slot of its vector clock. */
    private void addValue(Object json, String node, long nanos) {
        VectorClocks.Stamp stamp = clocks.advance(node);
        if (!values.containsKey(json)) {
            int position = values.size();
            values.put(json, new TrackedValue(json, position, node, nanos, stamp));
        }
        currentIncarnation(node).recordArrival(values.get(json), Arrival.withoutMessage(nanos));
    }

    /** Gives a node the values in a server message, and merges the sender's vector clock into its own. */
    private void deliver(InFlight arrived, String node, long nanos) {
        clocks.merge(node, arrived.senderClock);

        Incarnation receiver = currentIncarnation(node);
        for (Mention mention : arrived.newValues) {
            refuteIfOnlyMentioned(receiver, mention);
            if (mention.field().looksLikeVersionVector() && receiver.mayLack(mention.value())) {
                receiver.doubtfulValues.add(mention.value());
            }
            Arrival arrival = new Arrival(nanos, Optional.of(arrived.message), Optional.of(mention.field()));
            receiver.recordArrival(mention.value(), arrival);
        }
    }

    private void noteLoss(Event.Lost loss) {
        InFlight lost = inFlight.remove(loss.id());
        if (lost != null) {
            lost.newValues.forEach(mention -> mention.value().noteLoss(loss.dest(), lost.message));
        }
    }

    private void noteOperation(long nanos, Event.Operation operation) {
        Op op = operation.op();
        if (op.isInvoke()) {
            invocationNanos.put(operation.client(), nanos);
        } else if (!values.isEmpty()) {
            downAtEnd = Set.copyOf(downNodes);
            if (op.isOk() && op.f().equals("read")) {
                long beginNanos = invocationNanos.getOrDefault(operation.client(), nanos);
                noteRead(op.elements(), currentIncarnation(operation.node()), beginNanos, nanos);
            }
        }
    }

    /**
     * Gives a node the values that a read shows. The read may lack a value that seemed to have arrived before the read
     * began. Such a value is marked as doubtful, because the message may only have mentioned it.
     */
    private void noteRead(List<?> elements, Incarnation reader, long beginNanos, long endNanos) {
        reader.doubtfulValues.clear();
        if (elements.size() == reader.valueCount()) {
            return; // the usual case: the read agrees with the messages
        }
        Set<?> shown = new HashSet<>(elements);
        for (TrackedValue value : values.values()) {
            if (shown.contains(value.json)) {
                reader.recordArrival(value, Arrival.withoutMessage(endNanos));
            } else if (hasArrivedBefore(reader, value, beginNanos)) {
                reader.doubtfulValues.add(value);
            }
        }
    }

    private static boolean hasArrivedBefore(Incarnation node, TrackedValue value, long nanos) {
        Optional<Arrival> arrival = node.arrivalOf(value);
        return arrival.isPresent() && arrival.get().nanos() < nanos;
    }

    private void noteNodeChange(long nanos, Event.NodeChange change) {
        String node = change.node();
        if (change.state() == Event.State.STARTED) {
            downNodes.remove(node);
            incarnations.computeIfAbsent(node, _ -> new ArrayList<>()).add(new Incarnation(nanos));
        } else if (change.state() == Event.State.KILLED) {
            downNodes.add(node);
        }
    }

    /** Returns a server's latest incarnation. One without a recorded start, such as a service, has always been up. */
    private Incarnation currentIncarnation(String server) {
        // MIN_VALUE puts the start before every event of the run.
        List<Incarnation> ofServer =
                incarnations.computeIfAbsent(server, _ -> new ArrayList<>(List.of(new Incarnation(Long.MIN_VALUE))));
        return ofServer.getLast();
    }

    // ---- which fields carry values ----

    /** Returns the values in a body, and refutes each field that holds something else. */
    private ParsedBody parseAndRefute(String type, String text, int[] senderClock) {
        if (lastParsed.text.equals(text) && Arrays.equals(lastParsed.senderClock, senderClock)) {
            return lastParsed;
        }

        List<Mention> mentions = new ArrayList<>();
        BiConsumer<Object, BodyField> collectOrRefute =
                (scalar, field) -> {
                    if (field.isRefuted()) {
                        return;
                    }
                    TrackedValue value = values.get(scalar);
                    if (value != null && value.mayBeKnownAt(senderClock)) {
                        if (repeatsLastMention(mentions, value, field)) {
                            field.noteRepeatedValue();
                        }
                        mentions.add(new Mention(value, field));
                    } else {
                        refute(field);
                    }
                };
        BodyScanner.forEachScalar(text, rootField.member(type), collectOrRefute);
        lastParsed = new ParsedBody(text, senderClock, mentions);
        return lastParsed;
    }

    private static boolean repeatsLastMention(List<Mention> mentions, TrackedValue value, BodyField field) {
        return !mentions.isEmpty() && mentions.getLast().value == value && mentions.getLast().field == field;
    }

    /**
     * Refutes the field that first seemed to bring a node a value, if that value is doubtful, and another field brings
     * it now. Call this before the node gains the value.
     *
     * <p>If the same field brings the value again, the node has merely discarded the first message, for example because
     * that came out of order.
     */
    private void refuteIfOnlyMentioned(Incarnation receiver, Mention arriving) {
        if (!receiver.doubtfulValues.contains(arriving.value)) {
            return;
        }
        Optional<BodyField> firstField = receiver.arrivalOf(arriving.value).flatMap(Arrival::field);
        if (firstField.isPresent() && !firstField.get().isSameExceptForPosition(arriving.field)) {
            refute(firstField.get());
        }
    }

    private void refute(BodyField field) {
        field.markRefuted();
        hasReliedOnRefutedField |= field.isReliedOn();
    }
}
