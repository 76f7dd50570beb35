package bench.report.cost;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.history.format.Json;
import bench.net.Message;
import bench.report.cost.Incarnation.Arrival;
import bench.report.cost.ValueRecognizer.Mention;
import bench.report.cost.ValueRecognizer.ParsedBody;
import bench.report.index.LinkedMessage;
import bench.report.index.RunIndex;
import tools.jackson.databind.JsonNode;

/**
 * Follows the values of a set workload, such as broadcast, through one pass over a journal. A node has a value once a
 * message has brought it, or a read shows it.
 *
 * <p>The nodes' protocol is unknown, so a {@link ValueRecognizer} guesses which fields of their messages carry values.
 * If a guess turns out wrong after this pass has relied on it, {@link #hasReliedOnRefutedField} returns true, and the
 * caller must repeat the pass.
 */
final class ValueFollower {

    /** For each type of client request that adds a value, the field that has the value. */
    private static final Map<String, String> VALUE_FIELD_BY_REQUEST = Map.of("broadcast", "message", "add", "element");

    /** A message in flight, with those of its values that the receiver may have lacked when it was sent. */
    private record InFlight(LinkedMessage message, int[] senderClock, List<Mention> newValues) {}

    /** The values by their JSON, in the order in which they were added. */
    final SequencedMap<Object, TrackedValue> values = new LinkedHashMap<>();

    /** For each node, what it got after each of its starts. */
    final Map<String, List<Incarnation>> incarnations = new LinkedHashMap<>();

    /** The nodes that were down when the last operation ended. */
    Set<String> downAtEnd = Set.of();

    private final RunIndex index;
    private final ValueRecognizer recognizer;
    private final VectorClocks clocks = new VectorClocks();
    private final Set<String> downNodes = new HashSet<>();

    /** By client, when its last operation began. */
    private final Map<String, Long> invocationNanos = new HashMap<>();

    /** The values in clients' requests that are in flight, by message id. */
    private final Map<Long, Object> pendingAdditions = new HashMap<>();

    /** The server messages in flight, by id. */
    private final Map<Long, InFlight> inFlight = new HashMap<>();

    /** @param rootField what earlier passes have found out about the fields; a new one for the first pass */
    ValueFollower(RunIndex index, BodyField rootField) {
        this.index = index;
        this.recognizer = new ValueRecognizer(rootField, values::get);
    }

    /** Whether this pass has mistaken other data, such as a counter, for a value. Its results are then invalid. */
    boolean hasReliedOnRefutedField() {
        return recognizer.hasReliedOnRefutedField();
    }

    /** Makes the pass. If no client adds a value, as in most workloads, the index has all that is needed. */
    void followValues() {
        boolean mayHaveValues =
                index.messages().stream()
                        .anyMatch(message ->
                                message.isClientRequest() && VALUE_FIELD_BY_REQUEST.containsKey(message.type()));
        if (mayHaveValues) {
            index.replay((Journal) this::noteEvent);
        } else {
            index.nodeChanges().forEach(change -> noteNodeChange(change.moment().nanos(), change.event()));
        }
    }

    private void noteEvent(long nanos, Event event) {
        if (hasReliedOnRefutedField()) {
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
        JsonNode value = Json.tree(request.body()).get(valueField);
        if (value != null && !value.isNull()) {
            pendingAdditions.put(request.id(), Json.read(value));
        }
    }

    private void noteServerMessage(Event.Send send) {
        LinkedMessage message = index.message(send.id());
        int[] senderClock = clocks.clockOf(send.src());
        ParsedBody body = recognizer.parseAndRefute(message.type(), send.body(), senderClock);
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
            recognizer.refuteIfOnlyMentioned(receiver, mention);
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
}
