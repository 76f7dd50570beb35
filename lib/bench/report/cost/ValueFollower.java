package bench.report.cost;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.history.format.Json;
import bench.net.Header;
import bench.net.Message;
import bench.report.cost.Incarnation.Arrival;
import bench.report.cost.TrackedValue.Carrier;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Follows the values of a set workload, such as broadcast, through one pass over a journal. A node has a value once a
 * message has brought it, or a read shows it.
 *
 * <p>The nodes' protocol is unknown. In {@code {"type":"gossip","round":3,"values":[3,4]}}, either field might carry
 * the value 3, because values are small numbers, and so are counts and versions. So each field of each message type is
 * assumed to carry values until it is <em>refuted</em>, in one of two ways:
 *
 * <ul>
 *   <li>It holds something that no chain of messages could have brought to its sender as a value. Vector clocks decide
 *       that.
 *   <li>It only mentions values, without delivering them: the receiver's next read still lacks such a value, and
 *       another field brings it later.
 * </ul>
 *
 * <p>If a field is refuted after this pass has relied on it, the pass {@link #isMisled is misled}, and must be
 * repeated.
 */
final class ValueFollower implements Journal {

    /** For each type of client request that adds a value, the field that has the value. */
    private static final Map<String, String> VALUE_FIELD_BY_REQUEST = Map.of("broadcast", "message", "add", "element");

    /**
     * How many leading items of an inner list are fields of their own. Such a list may be a tuple, as in
     * {@code [[value, version], ...]}. All later items share one field, as do all items of an outer list.
     */
    private static final int MAX_TUPLE_ITEMS = 4;

    /** Matches an integer that fits into a long. */
    private static final Pattern INTEGER = Pattern.compile("-?\\d{1,18}");

    /**
     * A place in the bodies of one type of message, such as "the items of {@code values} in {@code gossip}". Fields
     * form a tree, which all passes share, so that a refuted field stays refuted.
     */
    static final class Field {

        /** The fields inside this one, by name or by index. */
        private final Map<Object, Field> children = new HashMap<>();

        private boolean isRefuted;

        /** Whether a pass has taken something in this field for a value that its receiver lacked. */
        private boolean isReliedOn;

        private Field child(Object nameOrIndex) {
            return children.computeIfAbsent(nameOrIndex, _ -> new Field());
        }
    }

    /** A value in a body, and its place there. */
    private record Mention(TrackedValue value, Field field) {}

    /** The values in a body. They depend on the sender's vector clock, which limits what the sender can know. */
    private record ParsedBody(String text, int[] senderClock, String type, List<Mention> mentions) {}

    /** A message in flight, with those of its values that the receiver may have lacked when it was sent. */
    private record InFlight(Carrier message, int[] senderClock, List<Mention> newValues) {}

    /** The values by their JSON, in the order in which they were added. */
    final SequencedMap<Object, TrackedValue> values = new LinkedHashMap<>();

    /** For each node, what it got after each of its starts. */
    final Map<String, List<Incarnation>> incarnations = new LinkedHashMap<>();

    final Set<String> nodes = new LinkedHashSet<>();

    /** The nodes that were down when the last operation ended. */
    Set<String> downAtEnd = Set.of();

    /** Whether this pass has relied on a field that was refuted later. Its results are then worthless. */
    boolean isMisled;

    /** The root of all fields. Its children are the types of messages. */
    private final Field rootField;

    private final Set<String> downNodes = new HashSet<>();

    /** By client, when its last operation began. */
    private final Map<String, Long> invocationNanos = new HashMap<>();

    /**
     * Each node's vector clock: how many values of each origin may have reached it. Messages share these arrays, so an
     * array is never changed once it is stored.
     */
    private final Map<String, int[]> clocks = new HashMap<>();

    /** For each node that a client has given a value, its slot in the vector clocks. */
    private final Map<String, Integer> clockSlots = new HashMap<>();

    /** The values in clients' requests that are in flight, by message id. */
    private final Map<Long, Object> pendingAdditions = new HashMap<>();

    /** The server messages in flight, by id. */
    private final Map<Long, InFlight> inFlight = new HashMap<>();

    /** Gossip often sends one long body to many peers, so the last one is kept, and not parsed again. */
    private ParsedBody lastParsed = new ParsedBody("", new int[0], "", List.of());

    /** @param rootField what earlier passes have found out about the fields; a new one for the first pass */
    ValueFollower(Field rootField) {
        this.rootField = rootField;
    }

    @Override
    public void record(long nanos, Event event) {
        if (isMisled) {
            return;
        }
        switch (event) {
            case Event.Send send -> noteSend(nanos, send);
            case Event.Recv recv -> noteArrival(nanos, recv);
            case Event.Lost lost -> noteLoss(lost);
            case Event.Operation operation -> noteOperation(nanos, operation);
            case Event.NodeChange change -> noteNodeChange(nanos, change);
            default -> {}
        }
    }

    private void noteSend(long nanos, Event.Send send) {
        if (Message.isClient(send.src())) {
            noteClientRequest(send);
        } else if (!values.isEmpty() && !Message.isClient(send.dest())) {
            noteServerMessage(nanos, send);
        }
    }

    private void noteClientRequest(Event.Send request) {
        String valueField = VALUE_FIELD_BY_REQUEST.get(Header.of(request.body()).type());
        if (valueField == null) {
            return;
        }
        JsonNode value = Json.tree(request.body()).get(valueField);
        if (value != null && !value.isNull()) {
            pendingAdditions.put(request.id(), Json.read(value));
        }
    }

    private void noteServerMessage(long nanos, Event.Send send) {
        int[] clock = clockOf(send.src());
        boolean isParsed = lastParsed.text.equals(send.body()) && Arrays.equals(lastParsed.senderClock, clock);
        if (!isParsed) {
            lastParsed = parse(send.body(), clock);
        }
        List<Mention> newValues = valuesNewTo(currentIncarnation(send.dest()), lastParsed);
        Carrier message = new Carrier(send.id(), lastParsed.type, send.src(), nanos);
        inFlight.put(send.id(), new InFlight(message, clock, newValues));
    }

    /** Returns the values in a body that its receiver may lack, and marks their fields as relied on. */
    private List<Mention> valuesNewTo(Incarnation receiver, ParsedBody body) {
        boolean hasAllValues = receiver.valueCount() == values.size() && receiver.doubted.isEmpty();
        if (hasAllValues) {
            return List.of();
        }
        List<Mention> newValues = new ArrayList<>(0);
        for (Mention mention : body.mentions) {
            if (!mention.field.isRefuted && receiver.mayLack(mention.value)) {
                mention.field.isReliedOn = true;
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
        int slot = clockSlots.computeIfAbsent(node, _ -> clockSlots.size());
        int[] clock = Arrays.copyOf(clockOf(node), clockSlots.size());
        clock[slot]++;
        clocks.put(node, clock);

        TrackedValue value =
                values.computeIfAbsent(
                        json, _ -> new TrackedValue(json, values.size(), node, nanos, slot, clock[slot]));
        currentIncarnation(node).gain(value, Arrival.withoutMessage(nanos));
    }

    /** Gives a node the values in a server message, and merges the sender's vector clock into its own. */
    private void deliver(InFlight arrived, String node, long nanos) {
        int[] merged = Arrays.copyOf(clockOf(node), clockSlots.size());
        for (int slot = 0; slot < arrived.senderClock.length; slot++) {
            merged[slot] = Math.max(merged[slot], arrived.senderClock[slot]);
        }
        clocks.put(node, merged);

        Incarnation receiver = currentIncarnation(node);
        for (Mention mention : arrived.newValues) {
            if (receiver.doubted.contains(mention.value)) {
                // If the value first came in another field, and a read still lacked it, that field only mentioned it.
                Optional<Field> firstField = receiver.arrivalOf(mention.value).flatMap(Arrival::field);
                if (firstField.isPresent() && firstField.get() != mention.field) {
                    refute(firstField.get());
                }
            }
            receiver.gain(mention.value, new Arrival(nanos, Optional.of(arrived.message), Optional.of(mention.field)));
        }
    }

    private void noteLoss(Event.Lost loss) {
        InFlight lost = inFlight.remove(loss.id());
        if (lost != null) {
            lost.newValues.forEach(mention -> mention.value.noteLoss(loss.dest(), lost.message));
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
     * Gives a node the values that a read shows. A value that the read lacks, although it seemed to have arrived before
     * the read began, becomes <em>doubted</em>: the message may only have mentioned it.
     */
    private void noteRead(List<?> elements, Incarnation reader, long beginNanos, long endNanos) {
        reader.doubted.clear();
        if (elements.size() == reader.valueCount()) {
            return; // the usual case: the read agrees with the messages
        }
        Set<?> shown = new HashSet<>(elements);
        for (TrackedValue value : values.values()) {
            if (shown.contains(value.json)) {
                reader.gain(value, Arrival.withoutMessage(endNanos));
            } else if (hasArrivedBefore(reader, value, beginNanos)) {
                reader.doubted.add(value);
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
            nodes.add(node);
            downNodes.remove(node);
            incarnations.computeIfAbsent(node, _ -> new ArrayList<>()).add(new Incarnation(nanos));
        } else if (change.state() == Event.State.KILLED) {
            downNodes.add(node);
        }
    }

    /** Returns a server's latest incarnation. One without a recorded start, such as a service, has always been up. */
    private Incarnation currentIncarnation(String server) {
        List<Incarnation> ofServer =
                incarnations.computeIfAbsent(server, _ -> new ArrayList<>(List.of(new Incarnation(Long.MIN_VALUE))));
        return ofServer.getLast();
    }

    private int[] clockOf(String node) {
        return clocks.getOrDefault(node, new int[0]);
    }

    /** Finds the values in a body, and refutes each field that holds something else. */
    private ParsedBody parse(String text, int[] senderClock) {
        ParsedBody body = new ParsedBody(text, senderClock, Header.of(text).type(), new ArrayList<>());
        try (JsonParser parser = JsonMapper.shared().createParser(text)) {
            parser.nextToken();
            scan(parser, rootField.child(body.type), body);
        }
        return body;
    }

    /** Scans the JSON value at the parser's current token, which stands in this field of the body. */
    private void scan(JsonParser parser, Field field, ParsedBody body) {
        switch (parser.currentToken()) {
            case START_OBJECT -> scanObject(parser, field, body);
            case START_ARRAY -> scanList(parser, field, 0, body); // an outer list is no tuple
            case VALUE_NUMBER_INT -> noteScalar(readInteger(parser), field, body);
            case VALUE_STRING -> noteScalar(parser.getString(), field, body);
            default -> {}
        }
    }

    private void scanObject(JsonParser parser, Field field, ParsedBody body) {
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            if (INTEGER.matcher(name).matches()) {
                noteScalar(Long.valueOf(name), field, body); // a set may be sent as the keys of a map
            }
            if (!Header.NAMES.contains(name)) {
                // A name with a digit is data, such as a node's name, so all such names share one field.
                boolean isData = name.chars().anyMatch(Character::isDigit);
                scan(parser, field.child(isData ? "" : name), body);
            }
            parser.skipChildren();
        }
    }

    /**
     * Scans the items of the list that begins at the parser's current token.
     *
     * @param tupleItems how many leading items are fields of their own
     */
    private void scanList(JsonParser parser, Field field, int tupleItems, ParsedBody body) {
        Field sharedField = field.child(MAX_TUPLE_ITEMS); // the first index that no item of a tuple has
        for (int index = 0; parser.nextToken() != JsonToken.END_ARRAY; index++) {
            Field itemField = index < tupleItems ? field.child(index) : sharedField;
            if (parser.currentToken() == JsonToken.START_ARRAY) {
                scanList(parser, itemField, MAX_TUPLE_ITEMS, body);
            } else {
                scan(parser, itemField, body);
            }
        }
    }

    /** Returns the current integer as a Long, or as a BigInteger if it is too large for that. */
    private static Object readInteger(JsonParser parser) {
        if (parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER) {
            return parser.getBigIntegerValue();
        }
        return parser.getLongValue();
    }

    /** Takes a number or a string for a value if the sender can know that value, and otherwise refutes its field. */
    private void noteScalar(Object scalar, Field field, ParsedBody body) {
        if (field.isRefuted) {
            return;
        }
        TrackedValue value = values.get(scalar);
        if (value != null && value.mayBeKnownAt(body.senderClock)) {
            body.mentions.add(new Mention(value, field));
        } else {
            refute(field);
        }
    }

    private void refute(Field field) {
        field.isRefuted = true;
        isMisled |= field.isReliedOn;
    }
}
