package bench.report.explain.trace;

import module java.base;
import bench.history.Event;
import bench.history.format.Json;
import bench.report.explain.Run;
import tools.jackson.databind.JsonNode;

/**
 * Finds the messages by which nodes learned that a key has a value, and the fate of each. One replay finds those of all
 * versions that somebody has said to {@link #expect}.
 */
public final class VersionTrace {

    /** A field of a record; those of a map are keys, and mostly numbers. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z_].*");
    /** The names of fields for keys and for values, in most programs. */
    private static final Pattern OF_KEYS = Pattern.compile("(?i)k.*");
    private static final Pattern OF_VALUES = Pattern.compile("(?i)v.*");

    /** A longer list holds no single step. */
    private static final int LONGEST_STEP = 5;

    private final Run run;
    private final Map<Version, Map<Long, Delivery>> byVersion = new HashMap<>();
    /** Those that the next replay looks for. */
    private final Map<Version, Map<Long, Delivery>> expected = new HashMap<>();
    /** By key, the messages that have it as the name of a field. */
    private final Map<String, Set<Long>> asFieldName = new HashMap<>();

    /** A key and a value of it, as JSON. */
    public record Version(String key, String value) {

        public static Version of(Object key, Object value) {
            return new Version(Json.write(key), Json.write(value));
        }

        public String describe() {
            return "key %s = %s".formatted(key, value);
        }
    }

    public VersionTrace(Run run) {
        this.run = run;
    }

    /** Says that somebody may ask for this version later. */
    public void expect(Version version) {
        if (!byVersion.containsKey(version)) {
            expected.putIfAbsent(version, new LinkedHashMap<>());
        }
    }

    private Collection<Delivery> of(Version version) {
        if (!byVersion.containsKey(version)) {
            expect(version);
            run.replay(this::note);
            byVersion.putAll(expected);
            expected.clear();
        }
        return byVersion.get(version).values();
    }

    private void note(long nanos, Event event) {
        if (event instanceof Event.Send send) {
            JsonNode body = null;
            for (var each : expected.entrySet()) {
                Version version = each.getKey();
                if (run.isToNode(send.src(), send.dest()) && send.body().contains(bare(version.key))
                        && send.body().contains(version.value)) { // a quick check: there may be many
                    body = body == null ? Json.tree(send.body()) : body;
                    if (tells(body, version)) {
                        each.getValue().put(send.id(), Delivery.of(nanos, send));
                        noteFieldName(send, body, version.key);
                    }
                }
            }
        } else {
            expected.values().forEach(carriers -> Delivery.follow(carriers, nanos, event));
        }
    }

    private void noteFieldName(Event.Send send, JsonNode body, String key) {
        if (body.findValue(key) != null) {
            asFieldName.computeIfAbsent(key, _ -> new HashSet<>()).add(send.id());
        }
    }

    /** Whether the key is a number, and this message has it as the name of a field, which makes it a string. */
    public boolean hasKeyAsString(Delivery message, Version version) {
        return asFieldName.getOrDefault(version.key, Set.of()).contains(message.id());
    }

    /** The messages to a node that told it this version, in the order in which they were sent. */
    public List<Delivery> to(String node, Version version) {
        return of(version).stream().filter(carrier -> carrier.dest().equals(node)).toList();
    }

    /** The message that was the first to tell a node this version; if none arrived, the first one that was sent. */
    public Optional<Delivery> first(String node, Version version) {
        List<Delivery> all = to(node, version);
        return all.stream().filter(Delivery::arrived).min(Comparator.comparing(Delivery::received))
                .or(() -> all.stream().findFirst());
    }

    /** As the name of a field, a key has no quotes. */
    private static String bare(String key) {
        return key.startsWith("\"") ? key.substring(1, key.length() - 1) : key;
    }

    /**
     * Whether the two stand together: {@code ["w",5,3]}, {@code [5,[stamp,3]]}, {@code {"key":5,"value":3}} or
     * {@code {"5":3}}.
     */
    static boolean tells(JsonNode json, Version version) {
        return json.isArray() ? isStep(json, version) || json.valueStream().anyMatch(item -> tells(item, version))
                : json.isObject() && !isOfOtherKey(json, version) && (isPair(json, version)
                        || json.properties().stream().anyMatch(each -> tells(each.getValue(), version)
                                || each.getKey().equals(bare(version.key)) && has(each.getValue(), version.value)));
    }

    /** If it names another key, then an equal number in it is something else, such as a time. */
    private static boolean isOfOtherKey(JsonNode object, Version version) {
        return Stream.of("key", "k").map(object::path).filter(JsonNode::isValueNode)
                .anyMatch(key -> !bare(key.toString()).equals(bare(version.key)));
    }

    private static boolean isStep(JsonNode list, Version version) {
        List<String> items = list.valueStream().map(JsonNode::toString).toList();
        int key = items.indexOf(version.key);
        return key >= 0 && items.size() <= LONGEST_STEP && items.lastIndexOf(version.value) > key
                || key == 0 && items.size() == 2 && has(list.get(1), version.value);
    }

    private static boolean isPair(JsonNode object, Version version) {
        return object.properties().stream()
                .filter(key -> key.getValue().toString().equals(version.key) && isOf(key, OF_VALUES))
                .anyMatch(key -> object.properties().stream()
                        .filter(value -> !value.getKey().equals(key.getKey()) && isOf(value, OF_KEYS))
                        .anyMatch(value -> value.getValue().toString().equals(version.value)
                                || OF_KEYS.matcher(key.getKey()).matches() && has(value.getValue(), version.value)));
    }

    /** Whether a field can be of the kind that does not have such names. */
    private static boolean isOf(Map.Entry<String, JsonNode> field, Pattern others) {
        return !Carriers.PROTOCOL.contains(field.getKey()) && NAME.matcher(field.getKey()).matches()
                && !others.matcher(field.getKey()).matches();
    }

    /** Whether this is the value, or a list or an object with it. */
    private static boolean has(JsonNode json, String value) {
        boolean[] found = {false};
        Carriers.walk("", json, (_, scalar) -> found[0] |= scalar.equals(value));
        return found[0];
    }
}
