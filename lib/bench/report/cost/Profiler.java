package bench.report.cost;

import module java.base;
import bench.history.Cause;
import bench.history.Journal;
import bench.net.Message;
import bench.report.cost.Profile.Latency;
import bench.report.cost.Profile.Row;
import bench.report.cost.Profile.Share;
import bench.report.cost.Profile.SourceLine;
import bench.report.cost.Sent.Flow;
import bench.report.graph.LinkedMessage;
import bench.report.graph.MessageGraph;

/**
 * Makes the {@link Profile} of a journal. All counts are exact. A line is known only for the messages of a
 * {@link Sample}, and stands for the others of their {@link Flow}, except in a storm.
 */
public final class Profiler {
    /** A replay of this many senders shows a leader and its followers, or three levels of a tree. */
    private static final int MAX_SAMPLED_NODES = 3;

    /** A replay ends before a node has sent this many messages. */
    private static final int MAX_SAMPLED_MESSAGES = 500;

    private static final Comparator<Row> LARGEST_FIRST =
            Comparator.comparingLong(Row::count).reversed().thenComparing(Row::isReply).thenComparing(Row::type);

    private final MessageGraph graph;
    private final FlowClassifier linked;
    private final Map<Flow, List<Sent>> flows;
    private final Optional<Latency> pollLag;
    private final ValuePropagation propagation;

    /** @param events replays the journal from its beginning, as far as its messages count */
    public Profiler(Consumer<Journal> events, MessageGraph graph, ValuePropagation propagation) {
        this.graph = graph;
        this.linked = new FlowClassifier(graph);
        this.flows = linked.flows;
        events.accept(graph.fates.filter(linked));
        this.pollLag = linked.pollLag.result();
        this.propagation = propagation;
    }

    /** The messages that a replay should reach: an early one of each flow, from few nodes. The largest flow leads. */
    public List<Long> examples() {
        Map<Flow, SequencedMap<String, Long>> firsts = new LinkedHashMap<>();
        Map<String, Integer> counts = new HashMap<>();
        for (Sent message : linked.messages.values()) {
            if (counts.merge(message.src, 1, Integer::sum) <= MAX_SAMPLED_MESSAGES
                    && message.flow != null
                    && !message.src.equals(message.flow.service())) {
                firsts.computeIfAbsent(message.flow, _ -> new LinkedHashMap<>()).putIfAbsent(message.src, message.id);
            }
        }
        Set<String> nodes = new LinkedHashSet<>();
        List<Long> examples = new ArrayList<>();
        firsts.keySet().stream()
                .sorted(Comparator.comparingInt(flow -> -flows.get(flow).size()))
                .map(firsts::get)
                .forEach(bySender -> {
                    if (Collections.disjoint(nodes, bySender.keySet()) && nodes.size() < MAX_SAMPLED_NODES) {
                        nodes.add(bySender.firstEntry().getKey());
                    }
                    nodes.stream()
                            .filter(bySender::containsKey)
                            .map(bySender::get)
                            .min(Long::compare)
                            .ifPresent(examples::add);
                });
        return examples;
    }

    /** The messages that have carried a typical and a slow value, those that waited longest first. */
    public List<Long> slowHops() {
        return Stream.concat(propagation.median().stream(), propagation.slowestKnown().stream())
                .flatMap(route -> route.hops().stream())
                .filter(hop -> hop.waitedNanos() > 0)
                .sorted(Comparator.comparingLong(Route.Hop::waitedNanos).reversed())
                .map(Route.Hop::message)
                .toList();
    }

    public Profile profile(Sample sample) {
        return profile(sample, _ -> true);
    }

    /**
     * The profile of a run that was stopped for its traffic. A sample is from the start of a run, when the nodes may
     * still have behaved well, so a flow has lines only if the sample has all of its messages.
     */
    public Profile profileOfStorm(Sample sample) {
        return profile(sample, flow -> flows.get(flow).stream().allMatch(sent -> sample.sentAt().containsKey(sent.id)));
    }

    private Profile profile(Sample sample, Predicate<Flow> hasLines) {
        Map<Flow, SortedSet<SourceLine>> lines = new HashMap<>();
        Comparator<SourceLine> inOrder = Comparator.comparing(SourceLine::file).thenComparingInt(SourceLine::line);
        sample.sentAt()
                .forEach((id, line) ->
                        flowOf(id).stream()
                                .flatMap(flow -> Stream.of(flow, flow.withAnyCause()))
                                .forEach(flow -> lines.computeIfAbsent(flow, _ -> new TreeSet<>(inOrder)).add(line)));
        Function<Flow, List<SourceLine>> linesOf =
                flow ->
                        !hasLines.test(flow)
                                ? List.of()
                                : List.copyOf(
                                        lines.getOrDefault(
                                                flow, lines.getOrDefault(flow.withAnyCause(), new TreeSet<>())));
        Map<List<Object>, List<Flow>> rows = new LinkedHashMap<>();
        flows.keySet()
                .forEach(flow ->
                        rows.computeIfAbsent(
                                        List.of(flow.type(), flow.service(), flow.isReply(), linesOf.apply(flow)),
                                        _ -> new ArrayList<>())
                                .add(flow));
        UnaryOperator<Route> located =
                route ->
                        route.withHops(hop ->
                                hop.with(
                                        sample.sentAt().get(hop.message()) instanceof SourceLine own
                                                ? List.of(own)
                                                : flowOf(hop.message()).map(linesOf).orElse(List.of()),
                                        wakerOf(hop, sample)));
        return new Profile(
                linked.operations,
                rows.values().stream()
                        .map(row -> row(row, linesOf.apply(row.getFirst()), sample))
                        .sorted(LARGEST_FIRST)
                        .toList(),
                latencies(),
                pollLag,
                propagation.median().map(located),
                propagation.slowest().stream().map(located).toList(),
                sample.listing().stream().sorted(inOrder).toList());
    }

    /** If the replay has not reached a hop, the sample of its flow stands for it, provided that this has one waker. */
    private Optional<Route.Waker> wakerOf(Route.Hop hop, Sample sample) {
        if (Route.millis(hop.waitedNanos()) == 0) {
            return Optional.empty();
        } else if (sample.wakers().containsKey(hop.message())) {
            return Optional.of(sample.wakers().get(hop.message()));
        }
        List<Route.Waker> ofFlow =
                sample.wakers().keySet().stream()
                        .filter(id -> flowOf(id).equals(flowOf(hop.message())))
                        .map(sample.wakers()::get)
                        .distinct()
                        .toList();
        LinkedMessage message = graph.get(hop.message());
        if (ofFlow.size() == 1) {
            return Optional.of(ofFlow.getFirst());
        } else if (message.attribution().cause() == Cause.TIMER) {
            return Optional.of(new Route.Waker(Route.Waker.TIMER, Optional.empty()));
        }
        return graph.causeOf(message)
                .map(cause ->
                        new Route.Waker(
                                cause.type() + " from " + (Message.isClient(cause.src()) ? "a client" : cause.src()),
                                Optional.empty()));
    }

    private Optional<Flow> flowOf(long id) {
        return Optional.ofNullable(linked.messages.get(id)).map(message -> message.flow);
    }

    private Row row(List<Flow> parts, List<SourceLine> lines, Sample sample) {
        long count = 0;
        long bytes = 0;
        long lost = 0;
        long repeated = 0;
        long afterRetry = 0;
        Map<String, Long> refused = new TreeMap<>();
        for (Flow flow : parts) {
            for (Sent message : flows.get(flow)) {
                count++;
                bytes += message.bytes;
                lost += message.isLost ? 1 : 0;
                repeated += message.isRepetition ? 1 : 0;
                afterRetry += message.isAfterRetry ? 1 : 0;
                if (message.reply != null && message.reply.header.isError()) {
                    refused.merge(message.reply.header.code(), 1L, Long::sum);
                }
            }
        }
        Flow first = parts.getFirst();
        boolean hasOneOrigin =
                !first.origin().isEmpty() && parts.stream().allMatch(flow -> flow.origin().equals(first.origin()));
        double operations = Math.max(1, linked.operations);
        return new Row(
                first.type(),
                first.service(),
                first.isReply(),
                lines,
                count,
                count / operations,
                bytes / operations,
                lost,
                repeated,
                refused,
                afterRetry,
                hasOneOrigin
                        ? Map.of(first.origin(), (double) count / linked.requestCounts.get(first.origin()))
                        : Map.of(),
                share(sample.isUseless(), parts),
                share(sample.isTimedOut(), parts));
    }

    private Share share(Map<Long, Boolean> sample, List<Flow> parts) {
        List<Boolean> own =
                sample.keySet().stream()
                        .filter(id -> flowOf(id).filter(parts::contains).isPresent())
                        .map(sample::get)
                        .toList();
        return new Share(Collections.frequency(own, true), own.size());
    }

    private List<Latency> latencies() {
        Map<String, List<Sent>> byType =
                linked.requests.stream()
                        .collect(
                                Collectors.groupingBy(
                                        request -> request.header.type(), TreeMap::new, Collectors.toList()));
        List<Latency> latencies = new ArrayList<>();
        byType.forEach((type, requests) -> {
            long[] nanos =
                    requests.stream()
                            .filter(request -> request.reply != null && !request.reply.header.isError())
                            .mapToLong(request -> request.reply.nanos - request.nanos)
                            .toArray();
            latencies.add(Latency.of(type, nanos, requests.size() - nanos.length));
        });
        return latencies;
    }
}
