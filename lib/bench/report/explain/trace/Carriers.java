package bench.report.explain.trace;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.history.format.Json;
import bench.net.Message;
import bench.report.explain.Run;
import tools.jackson.databind.JsonNode;

/** Finds the messages by which other nodes or services told nodes a value, and the fate of each. */
public final class Carriers {

    /** The fields of the protocol, which carry no values. */
    static final Set<String> PROTOCOL = Set.of("type", "msg_id", "in_reply_to");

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
    private final Set<String> mentionedTo = new HashSet<>();

    /** @param fields in which fields the value counts; elsewhere it is only mentioned */
    public Carriers(Run run, Object value, Predicate<String> fields) {
        this.run = run;
        this.value = Json.write(value);
        this.fields = fields;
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
                if (!names.isEmpty()) {
                    mentionedTo.add(send.dest());
                }
                if (names.stream().anyMatch(fields)) {
                    byId.put(send.id(), Delivery.of(nanos, send));
                }
            }
        } else {
            Delivery.follow(byId, nanos, event);
        }
    }

    /** Visits what a body says: the name of a field, and a text, number or boolean in it, as JSON. */
    public static void walk(String field, JsonNode json, BiConsumer<String, String> visitor) {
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
    public List<Delivery> to(String node) {
        return byId.values().stream().filter(carrier -> carrier.dest().equals(node)).toList();
    }

    /** The message that was the first to bring the value to a node. */
    public Optional<Delivery> firstArrival(String node) {
        return to(node).stream().filter(Delivery::arrived).min(Comparator.comparing(Delivery::received));
    }

    /** Whether any message to a node mentions the value, perhaps as something else, such as a count. */
    public boolean mentionTo(String node) {
        return mentionedTo.contains(node);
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
