package bench.report.cost;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.history.format.Json;
import bench.net.Header;
import bench.net.Message;
import bench.report.cost.ValuePropagation.Arrival;
import bench.report.cost.ValuePropagation.Carrier;
import bench.report.cost.ValuePropagation.Life;
import bench.report.cost.ValuePropagation.Value;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Follows the values of a set through a journal. A node has a value once a message has brought it, or a read shows it.
 *
 * <p>Values are small numbers, and so are counts and versions. Causality tells them apart: a field of a type of message
 * carries no values if it ever has a number that no chain of messages could have brought to its sender as a value. Nor
 * does a field that only mentions values: a read still lacks one of them, until another field brings it.
 */
final class ValueFollower implements Journal {
    /** By the type of a client's request, the field with its value. */
    private static final Map<String, String> ADDITIONS = Map.of("broadcast", "message", "add", "element");

    /** A list in a list may be a tuple, so each of its first items is a field of its own. */
    private static final int MAX_TUPLE_ITEMS = 4;

    private static final Pattern INTEGER = Pattern.compile("-?\\d{1,18}");

    final SequencedMap<Object, Value> values = new LinkedHashMap<>();
    final Map<String, List<Life>> lives = new LinkedHashMap<>();
    final Set<String> nodes = new LinkedHashSet<>();

    /** The nodes that were down when the last operation ended. */
    Set<String> downAtEnd = Set.of();

    /** Whether a field has turned out to carry no values after it was followed. Then the pass must be repeated. */
    boolean isMisled;

    private final Field types;
    private final Set<String> down = new HashSet<>();

    /** By client, when its last operation began. */
    private final Map<String, Long> beginnings = new HashMap<>();

    /** Vector clocks: by node, how many values of each origin may have reached it. An array is never changed. */
    private final Map<String, int[]> clocks = new HashMap<>();

    private final Map<String, Integer> origins = new HashMap<>();
    private final Map<Long, Object> additions = new HashMap<>();
    private final Map<Long, Transit> underWay = new HashMap<>();

    /** Gossip often sends one long body to many peers, so the last one is not parsed again. */
    private Content lastSent = new Content("", new int[0], "", List.of());

    /** A place in the bodies of one type of message. What one pass finds out about it holds for the next. */
    static final class Field {
        private final Map<Object, Field> parts = new HashMap<>();
        private boolean isRefuted;
        private boolean isFollowed;

        private Field part(Object name) {
            return parts.computeIfAbsent(name, _ -> new Field());
        }
    }

    /** @param news the values in it that its receiver lacked when it was sent */
    private record Transit(Carrier message, int[] clock, List<Mention> news) {}

    /** What a body holds if its sender has this clock. */
    private record Content(String body, int[] clock, String type, List<Mention> mentions) {}

    private record Mention(Value value, Field field) {}

    ValueFollower(Field types) {
        this.types = types;
    }

    @Override
    public void record(long nanos, Event event) {
        if (isMisled) {
            return;
        }
        switch (event) {
            case Event.Send send when Message.isClient(send.src()) -> request(send);
            case Event.Send send when !values.isEmpty() && !Message.isClient(send.dest()) -> send(nanos, send);
            case Event.Recv(long id, _, String node) when additions.containsKey(id) ->
                    add(additions.remove(id), node, nanos);
            case Event.Recv(long id, _, String node) when underWay.containsKey(id) ->
                    arrive(underWay.remove(id), node, nanos);
            case Event.Lost(long id, _, String node, _) when underWay.remove(id) instanceof Transit lost ->
                    lost.news.forEach(news -> news.value.lose(node, lost.message));
            case Event.Operation(Op op, _, String client) when op.isInvoke() -> beginnings.put(client, nanos);
            case Event.Operation(Op op, String node, String client) when !values.isEmpty() -> {
                downAtEnd = Set.copyOf(down);
                if (op.isOk() && op.f().equals("read")) {
                    read(op.elements(), life(node), beginnings.getOrDefault(client, nanos), nanos);
                }
            }
            case Event.NodeChange(String node, Event.State state, _) when state == Event.State.STARTED -> {
                nodes.add(node);
                down.remove(node);
                lives.computeIfAbsent(node, _ -> new ArrayList<>()).add(new Life(nanos));
            }
            case Event.NodeChange(String node, Event.State state, _) when state == Event.State.KILLED -> down.add(node);
            default -> {}
        }
    }

    private Life life(String node) {
        return lives.computeIfAbsent(node, _ -> new ArrayList<>(List.of(new Life(Long.MIN_VALUE)))).getLast();
    }

    private void request(Event.Send send) {
        if (ADDITIONS.get(Header.of(send.body()).type()) instanceof String field
                && Json.tree(send.body()).get(field) instanceof JsonNode value
                && !value.isNull()) {
            additions.put(send.id(), Json.read(value));
        }
    }

    private void add(Object added, String node, long nanos) {
        int origin = origins.computeIfAbsent(node, _ -> origins.size());
        int[] clock = Arrays.copyOf(clock(node), origins.size());
        clocks.put(node, clock);
        int number = ++clock[origin];
        Value value = values.computeIfAbsent(added, _ -> new Value(added, values.size(), node, nanos, origin, number));
        life(node).gain(value, new Arrival(nanos));
    }

    private int[] clock(String node) {
        return clocks.getOrDefault(node, new int[0]);
    }

    private void send(long nanos, Event.Send send) {
        int[] clock = clock(send.src());
        if (!lastSent.body.equals(send.body()) || !Arrays.equals(lastSent.clock, clock)) {
            lastSent = parse(send.body(), clock);
        }
        List<Mention> news = newsFor(life(send.dest()), lastSent);
        underWay.put(send.id(), new Transit(new Carrier(send.id(), lastSent.type, send.src(), nanos), clock, news));
    }

    private List<Mention> newsFor(Life receiver, Content content) {
        if (receiver.valueCount() == values.size() && receiver.doubted.isEmpty()) {
            return List.of();
        }
        List<Mention> news = new ArrayList<>(0);
        for (Mention mention : content.mentions) {
            if (!mention.field.isRefuted && receiver.mayLack(mention.value)) {
                mention.field.isFollowed = true;
                news.add(mention);
            }
        }
        return news;
    }

    private Content parse(String body, int[] clock) {
        Content content = new Content(body, clock, Header.of(body).type(), new ArrayList<>());
        try (JsonParser parser = JsonMapper.shared().createParser(body)) {
            parser.nextToken();
            walk(parser, types.part(content.type), false, content);
        }
        return content;
    }

    private void walk(JsonParser parser, Field field, boolean isItem, Content content) {
        switch (parser.currentToken()) {
            case START_OBJECT -> {
                while (parser.nextName() instanceof String name) {
                    parser.nextToken();
                    if (INTEGER.matcher(name).matches()) { // a set may be the keys of a map
                        see(Long.valueOf(name), field, content);
                    }
                    if (!Header.NAMES.contains(name)) {
                        boolean isData = name.chars().anyMatch(Character::isDigit); // such as the name of a node
                        walk(parser, field.part(isData ? "" : name), false, content);
                    }
                    parser.skipChildren();
                }
            }
            case START_ARRAY -> {
                Field rest = field.part(MAX_TUPLE_ITEMS);
                for (int i = 0; parser.nextToken() != JsonToken.END_ARRAY; i++) {
                    walk(parser, isItem && i < MAX_TUPLE_ITEMS ? field.part(i) : rest, true, content);
                }
            }
            case VALUE_NUMBER_INT ->
                    see(
                            parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
                                    ? parser.getBigIntegerValue()
                                    : (Object) parser.getLongValue(),
                            field,
                            content);
            case VALUE_STRING -> see(parser.getString(), field, content);
            default -> {}
        }
    }

    private void see(Object scalar, Field field, Content content) {
        if (field.isRefuted) {
            return;
        }
        if (values.get(scalar) instanceof Value value && value.isKnownAt(content.clock)) {
            content.mentions.add(new Mention(value, field));
        } else {
            refute(field);
        }
    }

    private void refute(Field field) {
        field.isRefuted = true;
        isMisled |= field.isFollowed;
    }

    private void arrive(Transit transit, String node, long nanos) {
        int[] merged = Arrays.copyOf(clock(node), origins.size());
        for (int origin = 0; origin < transit.clock.length; origin++) {
            merged[origin] = Math.max(merged[origin], transit.clock[origin]);
        }
        clocks.put(node, merged);
        Life life = life(node);
        for (Mention news : transit.news) {
            if (life.doubted.contains(news.value)) {
                life.arrivalOf(news.value)
                        .flatMap(Arrival::field)
                        .filter(first -> first != news.field)
                        .ifPresent(this::refute);
            }
            life.gain(news.value, new Arrival(nanos, Optional.of(transit.message), Optional.of(news.field)));
        }
    }

    private void read(List<?> elements, Life life, long beginNanos, long nanos) {
        life.doubted.clear();
        if (elements.size() == life.valueCount()) {
            return; // the usual case
        }
        Set<?> shown = new HashSet<>(elements);
        values.forEach((json, value) -> {
            if (shown.contains(json)) {
                life.gain(value, new Arrival(nanos));
            } else if (life.arrivalOf(value).filter(arrival -> arrival.nanos() < beginNanos).isPresent()) {
                life.doubted.add(value);
            }
        });
    }
}
