package bench.report.explain;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.history.format.Json;
import bench.net.Message;
import tools.jackson.databind.JsonNode;

/** Finds the messages by which other nodes or services told nodes a value, and the fate of each. */
public final class Carriers {

    /** The fields of the protocol, which carry no values. */
    public static final Set<String> PROTOCOL = Set.of("type", "msg_id", "in_reply_to");

    public static final Set<String> ADDITIONS = Set.of("broadcast", "add");

    /** So many messages show what is usual, and take less than a second. */
    private static final int MOST_MESSAGES = 20_000;

    /** Maelstrom's journal and its history have clocks of their own, which can be aligned only roughly. */
    private static final long CLOCKS_DIFFER_NANOS = 1_000_000_000;

    /** In a field for values, nearly everything is a value that a client had sent before. A clock soon is not. */
    private static final double NEARLY_ALL = 0.9;

    /** Of the values that nodes pass on, a field for values has most. A count of a node's own values has fewer. */
    private static final double MOST = 0.6;

    private final Run run;
    private final String value;
    private final Predicate<String> fields;
    private final Map<Long, Delivery> byId = new LinkedHashMap<>();

    /** @param received when it first arrived, or null */
    record Delivery(long id, String src, String dest, long sentNanos, Long received) {

        boolean arrived() {
            return received != null;
        }
    }

    /** The value counts only in the {@link ValueFields}. */
    Carriers(Run run, Object value) {
        this.run = run;
        this.value = Json.write(value);
        this.fields = run.valueFields().ofNodes()::contains;
        run.replay(this::note);
    }

    private void note(long nanos, Event event) {
        if (event instanceof Event.Send send) {
            String body = send.body();
            if (run.isToNode(send.src(), send.dest()) && body.contains(value)) { // a quick check: there may be many
                Set<String> names = new HashSet<>();
                walk("", Json.tree(body), (field, scalar) -> {
                    if (scalar.equals(value)) {
                        names.add(field);
                    }
                });
                if (names.stream().anyMatch(fields)) {
                    byId.put(send.id(), new Delivery(send.id(), send.src(), send.dest(), nanos, null));
                }
            }
        } else if (event instanceof Event.Recv recv) {
            byId.computeIfPresent(recv.id(), (id, sent) -> sent.arrived() ? sent
                    : new Delivery(id, sent.src, sent.dest, sent.sentNanos, nanos));
        }
    }

    /** Visits what a body says: the name of a field, and a text, number or boolean in it, as JSON. */
    private static void walk(String field, JsonNode json, BiConsumer<String, String> visitor) {
        if (json.isObject()) {
            json.properties().stream().filter(each -> !PROTOCOL.contains(each.getKey()))
                    .forEach(each -> walk(each.getKey(), each.getValue(), visitor));
        } else if (json.isArray()) {
            json.forEach(item -> walk(field, item, visitor));
        } else {
            // Gossip can have millions of numbers, and toString() would create a JSON generator for each.
            visitor.accept(field, json.isIntegralNumber() ? json.asString() : json.toString());
        }
    }

    /** The messages to a node, in the order in which they were sent. */
    List<Delivery> to(String node) {
        return byId.values().stream().filter(carrier -> carrier.dest().equals(node)).toList();
    }

    /** The message that was the first to bring the value to a node. */
    Optional<Delivery> firstArrival(String node) {
        return to(node).stream().filter(Delivery::arrived).min(Comparator.comparing(Delivery::received));
    }

    /** What a field has held: different values that clients had sent before, and how many scalars of which kind. */
    private static final class Content {
        private final Set<String> values = new HashSet<>();
        private long all;
        private long sent;

        private void note(String scalar, boolean isValue) {
            all++;
            if (isValue) {
                sent++;
                values.add(scalar);
            }
        }
    }

    /**
     * The names of the fields in which values of a set are told. Nodes may have the same numbers in other fields, such
     * as counts and clocks. A list has the name of the field that holds it.
     */
    public record ValueFields(Set<String> ofNodes, Set<String> ofClients) {

        public Set<String> all() {
            return Stream.concat(ofNodes.stream(), ofClients.stream()).collect(Collectors.toCollection(TreeSet::new));
        }
    }

    /**
     * @param additions when each value was first given to a node
     * @param events    replays all events of the run to a journal
     */
    public static ValueFields valueFields(Map<Object, Long> additions, Set<String> nodes, Consumer<Journal> events) {
        if (additions.isEmpty()) {
            return new ValueFields(Set.of(), Set.of());
        }
        Map<String, Long> begun = new HashMap<>();
        additions.forEach((value, nanos) -> begun.put(Json.write(value), nanos));
        Map<String, Content> contents = new HashMap<>();
        Set<String> ofClients = new HashSet<>();
        AtomicInteger messages = new AtomicInteger();
        events.accept((nanos, event) -> {
            if (event instanceof Event.Send(long _, String src, String dest, String body, _) && nodes.contains(dest)
                    && (Message.isClient(src) ? ofClients.isEmpty() : messages.getAndIncrement() < MOST_MESSAGES)) {
                walk("", Json.tree(body), (field, scalar) -> {
                    boolean isValue = begun.getOrDefault(scalar, Long.MAX_VALUE) - CLOCKS_DIFFER_NANOS <= nanos;
                    if (!Message.isClient(src)) {
                        contents.computeIfAbsent(field, _ -> new Content()).note(scalar, isValue);
                    } else if (isValue) {
                        ofClients.add(field); // they all use one field
                    }
                });
            }
        });
        contents.values().removeIf(content -> content.sent < NEARLY_ALL * content.all);
        int most = contents.values().stream().mapToInt(content -> content.values.size()).max().orElse(0);
        contents.values().removeIf(content -> content.values.size() < MOST * most);
        return new ValueFields(contents.keySet(), ofClients);
    }
}
