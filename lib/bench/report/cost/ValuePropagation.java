package bench.report.cost;

import module java.base;
import bench.history.Body;
import bench.history.format.Json;
import bench.history.format.Keyword;
import bench.report.cost.Incarnation.Arrival;
import bench.report.cost.Route.Hop;
import bench.report.index.LinkedMessage;
import bench.report.index.RunIndex;

/**
 * Says how the values of a set workload, such as broadcast, have spread: when each node first had each value, and which
 * message brought it. For other workloads, it has no values.
 */
public final class ValuePropagation {

    /** How many of the slowest values a profile lists. */
    private static final int MAX_SLOWEST = 8;

    private static final long NANOS_PER_MICRO = 1_000;

    /** Whether a message has a value. */
    public enum Presence {
        NONE,
        POSSIBLE,
        CERTAIN
    }

    private final List<String> nodes;

    /** What the passes have found out about the fields of messages. */
    private final BodyField fields = new BodyField();

    /** The last pass over the journal, which knows all arrivals. */
    private final ValueFollower follower;

    /**
     * The values that some node lacks at the end, and then the others, the slowest first. A value that took no time at
     * all, as on a single node, is left out.
     */
    private final List<RankedValue> ranking;

    /**
     * How far a value has got. Only few values need a whole {@link Route}.
     *
     * @param target     the last node to get the value, or the first of {@code missingAt} if there are any
     * @param delayNanos how long the value took to reach all nodes, or the maximum if it never did
     */
    private record RankedValue(TrackedValue value, String target, long delayNanos, List<String> missingAt) {

        /** Whether every node that is up at the end has the value. */
        boolean hasReachedAllNodes() {
            return missingAt.isEmpty();
        }
    }

    /**
     * Follows all values of a run.
     *
     * @param isStopped whether the run was stopped early. A value that some node lacks is then still in flight, and is
     *     neither lost nor slow
     */
    public ValuePropagation(RunIndex index, boolean isStopped) {
        this.nodes = index.nodes();
        this.follower = followValues(index);
        this.ranking =
                follower.values.values().stream()
                        .map(this::rank)
                        .filter(ranked -> ranked.delayNanos() > 0)
                        .filter(ranked -> !isStopped || ranked.hasReachedAllNodes())
                        .sorted(Comparator.comparingLong(RankedValue::delayNanos).reversed())
                        .toList();
    }

    /**
     * Repeats the pass over the journal until a pass mistakes no other data for a value. The loop ends, because each
     * pass that makes such a mistake rules out a field of the messages for all later passes.
     */
    private ValueFollower followValues(RunIndex index) {
        ValueFollower pass;
        do {
            pass = new ValueFollower(index, fields);
            pass.followValues();
        } while (pass.hasReliedOnRefutedField());
        return pass;
    }

    /** Finds the last node to get a value. Nodes that are down at the end are not expected to have it. */
    private RankedValue rank(TrackedValue value) {
        String lastNode = value.origin;
        long lastNanos = value.addedNanos;
        List<String> missingAt = new ArrayList<>();
        for (String node : nodes) {
            if (follower.downAtEnd.contains(node)) {
                continue;
            }
            if (follower.incarnations.get(node).getLast().arrivalOf(value).isEmpty()) {
                missingAt.add(node);
                continue;
            }
            long arrivalNanos = firstArrival(value, node).orElseThrow().nanos();
            if (arrivalNanos > lastNanos) {
                lastNode = node;
                lastNanos = arrivalNanos;
            }
        }

        return missingAt.isEmpty()
                ? new RankedValue(value, lastNode, lastNanos - value.addedNanos, missingAt)
                : new RankedValue(value, missingAt.getFirst(), Long.MAX_VALUE, missingAt);
    }

    /** Returns how a node got a value for the first time, even if it was restarted later. */
    private Optional<Arrival> firstArrival(TrackedValue value, String node) {
        for (Incarnation incarnation : follower.incarnations.getOrDefault(node, List.of())) {
            Optional<Arrival> arrival = incarnation.arrivalOf(value);
            if (arrival.isPresent()) {
                return arrival;
            }
        }
        return Optional.empty();
    }

    private Route routeOf(RankedValue ranked) {
        TrackedValue value = ranked.value;
        long tookNanos = ranked.hasReachedAllNodes() ? ranked.delayNanos : 0;
        List<LinkedMessage> lost = ranked.hasReachedAllNodes() ? List.of() : value.lostMessagesTo(ranked.target);
        return new Route(
                Json.write(value.json),
                value.origin,
                value.addedNanos,
                ranked.target,
                tookNanos,
                hops(value, ranked.target),
                ranked.missingAt,
                lost.stream().map(LinkedMessage::id).toList());
    }

    /**
     * Returns the hops from a value's origin to a node, or none if one of them is not known. It walks backwards, from
     * each node to the sender of the message that first brought it the value.
     */
    private List<Hop> hops(TrackedValue value, String target) {
        List<Hop> hops = new ArrayList<>();
        String node = target;
        Optional<Arrival> arrival = firstArrival(value, node);
        while (arrival.isPresent() && arrival.get().message().isPresent()) {
            LinkedMessage message = arrival.get().message().get();
            Optional<Arrival> atSender = firstArrival(value, message.src());

            boolean hadSenderValue = atSender.isPresent() && atSender.get().nanos() <= message.nanos();
            boolean isCycle = hops.size() == follower.incarnations.size(); // a route visits each server at most once
            if (!hadSenderValue || isCycle) {
                return List.of();
            }

            hops.addFirst(hop(message, atSender.get().nanos(), arrival.get().nanos()));
            node = message.src();
            arrival = atSender;
        }
        return node.equals(value.origin) ? hops : List.of();
    }

    /** Returns a hop without its source lines, and without what ended its wait. The {@link Profiler} adds those. */
    private static Hop hop(LinkedMessage message, long atSenderNanos, long atDestNanos) {
        long waitedNanos = message.nanos() - atSenderNanos;
        long travelledNanos = atDestNanos - message.nanos();
        return new Hop(
                message.id(),
                message.type(),
                message.src(),
                message.dest(),
                message.nanos(),
                waitedNanos,
                travelledNanos,
                List.of(),
                Optional.empty());
    }

    /**
     * Returns the routes of the few worst values, beginning with those that some node lacks. The list always includes
     * the route of {@link #slowestCompleteRoute}, if there is one.
     */
    List<Route> slowestRoutes() {
        Stream<Route> worst = ranking.stream().limit(MAX_SLOWEST).map(this::routeOf);
        return Stream.concat(worst, slowestCompleteRoute().stream()).distinct().toList();
    }

    /** Returns the route of the slowest value that has reached all nodes, and whose hops are known. */
    public Optional<Route> slowestCompleteRoute() {
        return firstWithKnownHops(ranking).map(this::routeOf);
    }

    /** Returns the route of a typical value: the fastest that took at least the median time, and has known hops. */
    public Optional<Route> medianRoute() {
        return firstWithKnownHops(slowerHalf().reversed()).map(this::routeOf);
    }

    private List<RankedValue> slowerHalf() {
        return ranking.subList(0, Math.ceilDiv(ranking.size(), 2));
    }

    /** Returns the first value that has reached all nodes, and whose hops to the last node are known. */
    private Optional<RankedValue> firstWithKnownHops(List<RankedValue> candidates) {
        return candidates.stream()
                .filter(RankedValue::hasReachedAllNodes)
                .filter(ranked -> !hops(ranked.value, ranked.target).isEmpty())
                .findFirst();
    }

    /**
     * Says whether a body has a value, by what the whole run has shown about the fields of its type of message.
     *
     * <p>A short run refutes few fields. So a single number is not certain to be the value if it stands beside a
     * collection that may be meant for the values, as in {@code {"round":1,"batch":[]}}.
     *
     * @param isInString whether a string has the value as a part of it
     */
    public Presence presenceOf(Object value, Body body, Predicate<String> isInString) {
        List<Map.Entry<Object, BodyField>> scalars = new ArrayList<>();
        BodyScanner.forEachScalar(
                body.text(), fields.member(body.type()), (scalar, field) -> scalars.add(Map.entry(scalar, field)));

        Presence presence = Presence.NONE;
        for (Map.Entry<Object, BodyField> scalar : scalars) {
            BodyField field = scalar.getValue();
            if (scalar.getKey().equals(value)) {
                if (!field.isRefuted() && (field.isInList() || !hasCollectionForValues(body, scalars))) {
                    return Presence.CERTAIN;
                }
                if (!field.isRefuted() || field.isInList()) { // a refuted list may mix values with other data
                    presence = Presence.POSSIBLE;
                }
            } else if (scalar.getKey() instanceof String text && isInString.test(text)) {
                presence = Presence.POSSIBLE;
            }
        }
        return presence;
    }

    /** Whether a body has a list that is not refuted, or an empty collection, which has no scalars. */
    private static boolean hasCollectionForValues(Body body, List<Map.Entry<Object, BodyField>> scalars) {
        return scalars.stream().map(Map.Entry::getValue).anyMatch(field -> field.isInList() && !field.isRefuted())
                || body.json().valueStream().anyMatch(member -> member.isContainer() && member.isEmpty());
    }

    /** Whether messages of this type are known to carry values as they are. Others may carry them encoded. */
    public boolean carriesPlainValues(String type) {
        return follower.typesWithValues.contains(type);
    }

    /** Returns the value of the {@link #medianRoute}, or else one that took the median time, with unknown hops. */
    private Optional<TrackedValue> typicalValue() {
        Optional<RankedValue> withHops = firstWithKnownHops(slowerHalf().reversed());
        if (withHops.isPresent()) {
            return Optional.of(withHops.get().value);
        }
        List<TrackedValue> complete = valuesThatReachedAll();
        return complete.isEmpty() ? Optional.empty() : Optional.of(complete.get(complete.size() / 2));
    }

    /** Returns the value that took longest to reach all nodes. */
    private Optional<TrackedValue> slowestValue() {
        return valuesThatReachedAll().stream().findFirst();
    }

    /** Returns the values that took some time to reach all nodes, the slowest first. */
    private List<TrackedValue> valuesThatReachedAll() {
        return ranking.stream().filter(RankedValue::hasReachedAllNodes).map(RankedValue::value).toList();
    }

    /** Returns the ids of the messages that first brought the typical and the slowest value to each node. */
    public List<Long> firstArrivalMessageIds() {
        List<TrackedValue> values = Stream.concat(typicalValue().stream(), slowestValue().stream()).toList();
        List<Long> ids = new ArrayList<>();
        for (List<Incarnation> ofServer : follower.incarnations.values()) {
            for (Incarnation incarnation : ofServer) {
                for (TrackedValue value : values) {
                    incarnation.arrivalOf(value).flatMap(Arrival::message).ifPresent(message -> ids.add(message.id()));
                }
            }
        }
        return ids;
    }

    /**
     * Returns the data for the web page: the values, the indexes of the typical and the slowest, those that some node
     * lacks at the end, and for each start of each node or service when and from whom it got each value.
     */
    public Map<Keyword, Object> toMap() {
        Map<String, Object> startsByServer = new LinkedHashMap<>();
        follower.incarnations.forEach(
                (server, starts) -> startsByServer.put(server, starts.stream().map(this::describeStart).toList()));
        List<Map<Keyword, Object>> missing =
                ranking.stream()
                        .filter(ranked -> !ranked.hasReachedAllNodes())
                        .map(ranked -> Keyword.map("index", ranked.value.index, "nodes", ranked.missingAt))
                        .toList();
        return Keyword.map(
                "values", follower.values.keySet(),
                "typical", typicalValue().map(value -> value.index).orElse(null),
                "slowest", slowestValue().map(value -> value.index).orElse(null),
                "missing", missing,
                "lives", startsByServer);
    }

    /**
     * Returns when an incarnation began, and for each value the microsecond of its arrival and its sender. Both are
     * null if the value has not arrived. The sender is also null if no server message explains the arrival.
     */
    private Map<Keyword, Object> describeStart(Incarnation incarnation) {
        List<Long> arrivalMicros = new ArrayList<>();
        List<String> senders = new ArrayList<>();
        for (TrackedValue value : follower.values.values()) {
            Optional<Arrival> arrival = incarnation.arrivalOf(value);
            arrivalMicros.add(arrival.map(each -> each.nanos() / NANOS_PER_MICRO).orElse(null));
            senders.add(arrival.flatMap(Arrival::message).map(LinkedMessage::src).orElse(null));
        }
        return Keyword.map("begun", incarnation.beginNanos, "micros", arrivalMicros, "senders", senders);
    }
}
