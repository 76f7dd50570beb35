package bench.report.cost;

import module java.base;
import bench.history.Journal;
import bench.report.cost.Profile.Latency;
import bench.report.cost.Profile.Row;
import bench.report.cost.Profile.SourceLine;
import bench.report.cost.ProfiledMessage.Flow;
import bench.report.graph.MessageGraph;

/**
 * Makes the {@link Profile} of a run, which says where its messages and its time went.
 *
 * <p>All counts come from the journal, and are exact. Finding the source lines needs a replay that records stacks,
 * which would be too slow for a whole run. So the messages are sorted into <em>flows</em>, groups that are sent for the
 * same reason, and {@link #exampleMessageIds} chooses a message of each flow. The caller replays the run up to those
 * messages, and passes what it has recorded to {@link #profile} as a {@link Sample}. The line of a sampled message
 * then stands for its whole flow.
 */
public final class Profiler {

    private static final Comparator<Row> LARGEST_FIRST =
            Comparator.comparingLong(Row::count).reversed().thenComparing(Row::isReply).thenComparing(Row::type);

    private final MessageGraph graph;
    private final FlowClassifier classifier;
    private final Optional<Latency> pollLag;
    private final ValuePropagation propagation;

    /** What the flows that share a row of the profile have in common. */
    private record RowKey(String type, String service, boolean isReply, List<SourceLine> sentAt) {}

    /** @param events replays the journal from its beginning, as far as its messages count */
    public Profiler(Consumer<Journal> events, MessageGraph graph, ValuePropagation propagation) {
        this.graph = graph;
        this.propagation = propagation;
        this.classifier = new FlowClassifier(graph);
        events.accept(graph.fates.filter(classifier));
        this.pollLag = classifier.pollLag.buildLatency();
    }

    /**
     * Returns the ids of the messages that a replay should reach: an early one of each flow, from only a few nodes.
     * The example of the largest flow comes first.
     */
    public List<Long> exampleMessageIds() {
        return ExampleSelector.select(classifier);
    }

    /**
     * Returns the ids of the messages that carried a typical and a slow value, where the value had to wait at their
     * sender. The longest wait comes first.
     */
    public List<Long> slowHopMessageIds() {
        return Stream.concat(propagation.medianRoute().stream(), propagation.slowestCompleteRoute().stream())
                .flatMap(route -> route.hops().stream())
                .filter(hop -> hop.waitedNanos() > 0)
                .sorted(Comparator.comparingLong(Route.Hop::waitedNanos).reversed())
                .map(Route.Hop::message)
                .toList();
    }

    /** Returns the profile of the run. With {@link Sample#NONE}, it has all counts, but no source lines. */
    public Profile profile(Sample sample) {
        return profile(sample, _ -> true);
    }

    /**
     * Returns the profile of a run that was stopped for its traffic. A sample is from the start of a run, when the
     * nodes may still have behaved well. So here a flow gets source lines only if the sample has all of its messages.
     */
    public Profile buildProfileOfMessageStorm(Sample sample) {
        return profile(sample, flow -> isFullySampled(flow, sample));
    }

    private boolean isFullySampled(Flow flow, Sample sample) {
        return messagesOf(flow).stream().allMatch(message -> sample.sentAt().containsKey(message.id));
    }

    private Profile profile(Sample sample, Predicate<Flow> getsLines) {
        SampleExtrapolator sampled = new SampleExtrapolator(sample, classifier, graph, getsLines);
        List<Row> rows = rows(sampled);
        Optional<Route> medianValue = propagation.medianRoute().map(sampled::withSourceLines);
        List<Route> slowestValues = propagation.slowestRoutes().stream().map(sampled::withSourceLines).toList();
        return new Profile(
                classifier.operationCount, rows, latencies(), pollLag, medianValue, slowestValues, sampled.listing());
    }

    /** Merges the flows that look the same to the reader into rows. */
    private List<Row> rows(SampleExtrapolator sampled) {
        Map<RowKey, List<Flow>> flowsByRow = new LinkedHashMap<>();
        for (Flow flow : classifier.flows.keySet()) {
            RowKey key = new RowKey(flow.type(), flow.service(), flow.isReply(), sampled.linesOf(flow));
            flowsByRow.computeIfAbsent(key, _ -> new ArrayList<>()).add(flow);
        }
        return flowsByRow.entrySet().stream()
                .map(entry -> row(entry.getKey(), entry.getValue(), sampled))
                .sorted(LARGEST_FIRST)
                .toList();
    }

    private Row row(RowKey key, List<Flow> flows, SampleExtrapolator sampled) {
        long count = 0;
        long bytes = 0;
        long lost = 0;
        long repeated = 0;
        long afterRetry = 0;
        Map<String, Long> refusedByCode = new TreeMap<>();
        for (Flow flow : flows) {
            for (ProfiledMessage message : messagesOf(flow)) {
                count++;
                bytes += message.bytes;
                lost += message.isLost ? 1 : 0;
                repeated += message.isRepetition ? 1 : 0;
                afterRetry += message.isAfterRetry ? 1 : 0;
                if (message.reply != null && message.reply.header.isError()) {
                    refusedByCode.merge(message.reply.header.code(), 1L, Long::sum);
                }
            }
        }

        double operations = Math.max(1, classifier.operationCount);
        return new Row(
                key.type(),
                key.service(),
                key.isReply(),
                key.sentAt(),
                count,
                count / operations,
                bytes / operations,
                lost,
                repeated,
                refusedByCode,
                afterRetry,
                messagesPerRequest(flows, count),
                sampled.uselessShare(flows),
                sampled.timedOutShare(flows));
    }

    /** If one type of client request set off all these flows, returns that type with the messages per request. */
    private Map<String, Double> messagesPerRequest(List<Flow> flows, long messageCount) {
        String requestType = flows.getFirst().originType();
        boolean hasOneOrigin = flows.stream().allMatch(flow -> flow.originType().equals(requestType));
        if (requestType.isEmpty() || !hasOneOrigin) {
            return Map.of();
        }
        return Map.of(requestType, (double) messageCount / classifier.requestCounts.get(requestType));
    }

    private List<ProfiledMessage> messagesOf(Flow flow) {
        return classifier.flows.get(flow);
    }

    /** Returns the latency of each type of client request, in alphabetical order. */
    private List<Latency> latencies() {
        Map<String, List<ProfiledMessage>> requestsByType = new TreeMap<>();
        for (ProfiledMessage request : classifier.measuredRequests) {
            requestsByType.computeIfAbsent(request.header.type(), _ -> new ArrayList<>()).add(request);
        }
        List<Latency> latencies = new ArrayList<>();
        requestsByType.forEach((type, requests) -> latencies.add(latencyOf(type, requests)));
        return latencies;
    }

    private static Latency latencyOf(String type, List<ProfiledMessage> requests) {
        long[] successNanos =
                requests.stream()
                        .filter(request -> request.reply != null && !request.reply.header.isError())
                        .mapToLong(request -> request.reply.sentNanos - request.sentNanos)
                        .toArray();
        int failed = requests.size() - successNanos.length;
        return Latency.of(type, successNanos, failed);
    }
}
