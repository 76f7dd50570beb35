package bench.report.cost;

import module java.base;
import bench.history.Journal;
import bench.history.format.Json;
import bench.history.format.Keyword;
import bench.report.cost.Route.Hop;

/** When each node first had each value of a set, and which message brought it. It is empty for other workloads. */
public final class ValuePropagation {
    private static final int MAX_SLOWEST = 8;

    private final ValueFollower followed;

    /** Without hops. First those that some node lacks, and then the slowest. */
    private final List<Map.Entry<Value, Route>> ranked;

    /** A value, and its place among those of its origin. */
    static final class Value {
        private final Object json;
        private final int index;
        private final String origin;
        private final long addedNanos;
        private final int originIndex;
        private final int number;

        /** By node, the first and the last message with it that were lost. */
        private final Map<String, List<Carrier>> lost = new HashMap<>();

        Value(Object json, int index, String origin, long addedNanos, int originIndex, int number) {
            this.json = json;
            this.index = index;
            this.origin = origin;
            this.addedNanos = addedNanos;
            this.originIndex = originIndex;
            this.number = number;
        }

        boolean isKnownAt(int[] vectorClock) {
            return originIndex < vectorClock.length && vectorClock[originIndex] >= number;
        }

        void lose(String node, Carrier message) {
            lost.merge(node, List.of(message), (earlier, _) -> List.of(earlier.getFirst(), message));
        }
    }

    record Carrier(long id, String type, String src, long sentNanos) {}

    /** The message and its field are empty if a client has brought the value, or only a read shows it. */
    record Arrival(long nanos, Optional<Carrier> message, Optional<ValueFollower.Field> field) {

        Arrival(long nanos) {
            this(nanos, Optional.empty(), Optional.empty());
        }
    }

    /** What a node has got between a start and the next one. */
    static final class Life {
        /** The values that the last read lacked, although a message had brought them. */
        final Set<Value> doubted = new HashSet<>();

        private final long beginNanos;
        private Arrival[] arrivals = new Arrival[0];
        private int valueCount;

        Life(long beginNanos) {
            this.beginNanos = beginNanos;
        }

        void gain(Value value, Arrival arrival) {
            if (value.index >= arrivals.length) {
                arrivals = Arrays.copyOf(arrivals, 2 * value.index + 1);
            }
            if (arrivals[value.index] == null) {
                arrivals[value.index] = arrival;
                valueCount++;
            }
        }

        Optional<Arrival> arrivalOf(Value value) {
            return Optional.ofNullable(value.index < arrivals.length ? arrivals[value.index] : null);
        }

        /** Is asked for each value in each message, so it allocates nothing, and rarely hashes. */
        boolean mayLack(Value value) {
            return value.index >= arrivals.length
                    || arrivals[value.index] == null
                    || !doubted.isEmpty() && doubted.contains(value);
        }

        int valueCount() {
            return valueCount;
        }
    }

    /** @param events replays a run any number of times, with at most one arrival or loss for each message */
    public ValuePropagation(Consumer<Journal> events) {
        ValueFollower.Field types = new ValueFollower.Field();
        ValueFollower pass;
        do {
            pass = new ValueFollower(types);
            events.accept(pass);
        } while (pass.isMisled);
        followed = pass;
        ranked =
                pass.values.values().stream()
                        .map(value -> Map.entry(value, toLastNode(value)))
                        .filter(each -> each.getValue().tookNanos() > 0 || !each.getValue().missingAt().isEmpty())
                        .sorted(
                                Map.Entry.comparingByValue(
                                        Comparator.<Route>comparingLong(route ->
                                                        route.missingAt().isEmpty()
                                                                ? route.tookNanos()
                                                                : Long.MAX_VALUE)
                                                .reversed()))
                        .toList();
    }

    private Route toLastNode(Value value) {
        String last = value.origin;
        long lastNanos = value.addedNanos;
        List<String> missingAt = new ArrayList<>();
        for (String node : followed.nodes) {
            if (followed.downAtEnd.contains(node)) {
                continue;
            } else if (followed.lives.get(node).getLast().arrivalOf(value).isEmpty()) {
                missingAt.add(node);
            } else if (firstArrival(value, node).orElseThrow().nanos > lastNanos) {
                last = node;
                lastNanos = firstArrival(value, node).orElseThrow().nanos;
            }
        }
        String target = missingAt.isEmpty() ? last : missingAt.getFirst();
        List<Carrier> lost = missingAt.isEmpty() ? List.of() : value.lost.getOrDefault(target, List.of());
        return new Route(
                Json.write(value.json),
                value.origin,
                value.addedNanos,
                target,
                missingAt.isEmpty() ? lastNanos - value.addedNanos : 0,
                List.of(),
                missingAt,
                lost.stream().map(Carrier::id).toList());
    }

    private Optional<Arrival> firstArrival(Value value, String node) {
        for (Life life : followed.lives.getOrDefault(node, List.of())) {
            if (life.arrivalOf(value).isPresent()) {
                return life.arrivalOf(value);
            }
        }
        return Optional.empty();
    }

    private Route withHops(Map.Entry<Value, Route> entry) {
        Route route = entry.getValue();
        return new Route(
                route.value(),
                route.origin(),
                route.addedNanos(),
                route.target(),
                route.tookNanos(),
                hops(entry.getKey(), route.target()),
                route.missingAt(),
                route.lost());
    }

    /** Goes back from the target along the first arrivals. None if one of them is not known. */
    private List<Hop> hops(Value value, String target) {
        List<Hop> hops = new ArrayList<>();
        String node = target;
        Optional<Arrival> arrival = firstArrival(value, node);
        while (arrival.flatMap(Arrival::message).orElse(null) instanceof Carrier message) {
            Optional<Arrival> before = firstArrival(value, message.src);
            if (before.isEmpty() || before.get().nanos > message.sentNanos || hops.size() == followed.lives.size()) {
                return List.of();
            }
            hops.addFirst(
                    new Hop(
                            message.id,
                            message.type,
                            message.src,
                            node,
                            message.sentNanos,
                            message.sentNanos - before.get().nanos,
                            arrival.get().nanos - message.sentNanos,
                            List.of(),
                            Optional.empty()));
            node = message.src;
            arrival = before;
        }
        return node.equals(value.origin) ? hops : List.of();
    }

    /** First those that some node lacks at the end. */
    List<Route> slowest() {
        return Stream.concat(ranked.stream().limit(MAX_SLOWEST).map(this::withHops), slowestKnown().stream())
                .distinct()
                .toList();
    }

    /** The slowest value that has reached all nodes, and whose hops are known. */
    public Optional<Route> slowestKnown() {
        return firstKnown(ranked.stream());
    }

    /** Of the values whose hops are known, the first that took at least the median time. */
    public Optional<Route> median() {
        return firstKnown(ranked.subList(0, Math.ceilDiv(ranked.size(), 2)).reversed().stream());
    }

    private Optional<Route> firstKnown(Stream<Map.Entry<Value, Route>> routes) {
        return routes.filter(each -> each.getValue().missingAt().isEmpty())
                .map(this::withHops)
                .filter(route -> !route.hops().isEmpty())
                .findFirst();
    }

    /** The first attempt to bring a value to a node before some time, and the one that succeeded, or else the last. */
    public List<Long> attempts(Object json, String node, long beforeNanos) {
        if (!(followed.values.get(json) instanceof Value value)) {
            return List.of();
        }
        List<Carrier> lost =
                value.lost.getOrDefault(node, List.of()).stream()
                        .filter(message -> message.sentNanos < beforeNanos)
                        .toList();
        Stream<Carrier> arrived =
                firstArrival(value, node)
                        .filter(arrival -> arrival.nanos < beforeNanos)
                        .flatMap(Arrival::message)
                        .stream();
        return Stream.concat(lost.stream().limit(1), Stream.concat(arrived, lost.reversed().stream()).limit(1))
                .sorted(Comparator.comparingLong(Carrier::sentNanos))
                .map(Carrier::id)
                .distinct()
                .toList();
    }

    /** For the report: the values, and for each start of a node the microsecond at which it got each, or null. */
    public Map<Keyword, Object> toMap() {
        Map<String, Object> lives = new LinkedHashMap<>();
        followed.nodes.forEach(node ->
                lives.put(
                        node,
                        followed.lives.get(node).stream()
                                .map(life ->
                                        Keyword.map(
                                                "begun",
                                                life.beginNanos,
                                                "micros",
                                                followed.values.values().stream()
                                                        .map(value ->
                                                                life.arrivalOf(value)
                                                                        .map(arrival -> arrival.nanos / 1_000)
                                                                        .orElse(null))
                                                        .toList()))
                                .toList()));
        return Keyword.map("values", followed.values.keySet(), "lives", lives);
    }
}
