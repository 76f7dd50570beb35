package bench.report.cost;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.history.format.Json;
import bench.net.Header;
import bench.net.Message;
import bench.report.cost.Spread.Arrival;
import bench.report.cost.Spread.Carrier;
import bench.report.cost.Spread.Life;
import bench.report.cost.Spread.Value;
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
    private record Transit(Carrier message, int[] clock, Life receiver, List<News> news) { }

    private record News(Value value, Field field) { }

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
            case Event.Lost(long id, _, String node, _) when underWay.get(id) instanceof Transit lost ->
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
            case Event.NodeChange(String node, Event.State state, _) when state == Event.State.KILLED ->
                    down.add(node);
            default -> { }
        }
    }

    private Life life(String node) {
        return lives.computeIfAbsent(node, _ -> new ArrayList<>(List.of(new Life(Long.MIN_VALUE)))).getLast();
    }

    private void request(Event.Send send) {
        if (ADDITIONS.get(Header.of(send.body()).type()) instanceof String field
                && Json.tree(send.body()).get(field) instanceof JsonNode value && !value.isNull()) {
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
        String type = Header.of(send.body()).type();
        Transit transit = new Transit(new Carrier(send.id(), type, send.src(), nanos), clock(send.src()),
                life(send.dest()), new ArrayList<>(0));
        underWay.put(send.id(), transit);
        try (JsonParser parser = JsonMapper.shared().createParser(send.body())) {
            parser.nextToken();
            walk(parser, types.part(type), false, transit);
        }
    }

    private void walk(JsonParser parser, Field field, boolean isItem, Transit transit) {
        switch (parser.currentToken()) {
            case START_OBJECT -> {
                while (parser.nextName() instanceof String name) {
                    parser.nextToken();
                    if (INTEGER.matcher(name).matches()) { // a set may be the keys of a map
                        see(Long.valueOf(name), field, transit);
                    }
                    if (!Header.NAMES.contains(name)) {
                        boolean isData = name.chars().anyMatch(Character::isDigit); // such as the name of a node
                        walk(parser, field.part(isData ? "" : name), false, transit);
                    }
                    parser.skipChildren();
                }
            }
            case START_ARRAY -> {
                Field rest = field.part(MAX_TUPLE_ITEMS);
                for (int i = 0; parser.nextToken() != JsonToken.END_ARRAY; i++) {
                    walk(parser, isItem && i < MAX_TUPLE_ITEMS ? field.part(i) : rest, true, transit);
                }
            }
            case VALUE_NUMBER_INT -> see(parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
                    ? parser.getBigIntegerValue() : (Object) parser.getLongValue(), field, transit);
            case VALUE_STRING -> see(parser.getString(), field, transit);
            default -> { }
        }
    }

    private void see(Object scalar, Field field, Transit transit) {
        if (field.isRefuted) {
            return;
        }
        if (!(values.get(scalar) instanceof Value value) || !value.isKnownAt(transit.clock)) {
            refute(field);
        } else if (transit.receiver.arrivalOf(value).isEmpty() || transit.receiver.doubted.contains(value)) {
            field.isFollowed = true;
            transit.news.add(new News(value, field));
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
        for (News news : transit.news) {
            if (life.doubted.contains(news.value)) {
                life.arrivalOf(news.value).flatMap(Arrival::field).filter(first -> first != news.field)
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
